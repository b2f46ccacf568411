# SPDX-License-Identifier: Apache-2.0
#
# Adds the components in $models[0] and the npm packages in $npm[0] to a CycloneDX document, as dependencies of the program.
def component: "pkg:npm/\(.name | sub("^@"; "%40"))@\(.version)" as $purl
	| {"bom-ref": $purl, type: "library", name, version, licenses: [{license: {id: .license}}], purl: $purl};

($models[0] + ($npm[0] | map(component))) as $added
| .metadata.component["bom-ref"] as $program
| .components += $added
| (.dependencies[] | select(.ref == $program) | .dependsOn) += [$added[]["bom-ref"]]
