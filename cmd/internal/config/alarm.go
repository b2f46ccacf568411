// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"

	"refdesk/bridge/webhook/target"
)

// Alarm configures the alerts for unclaimed chats.
type Alarm struct {
	Targets []string `toml:"targets"` // in the syntax of target.Parse
	// Networks lists private IP addresses or CIDR networks that are exempt from SSRF protection,
	// for webhooks and email accounts configured in the staff pages.
	Networks []string `toml:"networks"`
}

// maxTargets limits the number of alert targets.
const maxTargets = 50

// AlertTargets parses Alarm.Targets.
func (c *Config) AlertTargets() ([]target.Target, error) {
	if n := len(c.Alarm.Targets); n > maxTargets {
		return nil, fmt.Errorf("found %d targets; the limit is %d", n, maxTargets)
	}

	list := make([]target.Target, len(c.Alarm.Targets))
	for i, s := range c.Alarm.Targets {
		var err error
		list[i], err = target.Parse(s)
		if err != nil {
			return nil, fmt.Errorf("target %d: %w", i+1, err)
		}
	}

	return list, nil
}

func (c *Config) checkAlarm(v *validator) {
	_, err := c.AlertTargets()
	v.require(err == nil, "alarm.targets", "%v", err)
	checkNetworks(v, "alarm.networks", c.Alarm.Networks)
}
