// SPDX-License-Identifier: Apache-2.0

package config

import (
	"fmt"

	"refdesk/bridge/webhook/target"
)

// Alarm says who is alerted when a chat waits and nobody claims it.
type Alarm struct {
	Targets  []string `toml:"targets"`  // as target.Parse reads them
	Networks []string `toml:"networks"` // addresses or CIDR networks into which webhooks and mail accounts of the staff pages may lead, though they aren't public
}

// maxTargets limits the number of alarm targets.
const maxTargets = 50

// AlarmTargets returns the targets of alarms.
func (c *Config) AlarmTargets() ([]target.Target, error) {
	if n := len(c.Alarm.Targets); n > maxTargets {
		return nil, fmt.Errorf("these are %d targets; %d are enough", n, maxTargets)
	}
	list := make([]target.Target, len(c.Alarm.Targets))
	for i, s := range c.Alarm.Targets {
		var err error
		if list[i], err = target.Parse(s); err != nil {
			return nil, fmt.Errorf("target %d: %w", i+1, err)
		}
	}
	return list, nil
}

func (c *Config) checkAlarm(v *checker) {
	_, err := c.AlarmTargets()
	v.want(err == nil, "alarm.targets", "%v", err)
	networks(v, "alarm.networks", c.Alarm.Networks)
}
