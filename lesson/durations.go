package lesson

import (
	"slices"
	"time"
)

// timeFields are the fields of scenarios and commands that hold microseconds.
var timeFields = []string{"until", "at", "by", "latency", "jitter", "write", "diskWrite", "clientTimeout", "heartbeat", "electionTimeout"}

// withMicros converts durations such as 1s to microseconds in all time fields of a decoded YAML value. field is the value's name.
func withMicros(field string, value any) any {
	switch v := value.(type) {
	case map[string]any:
		for name, item := range v {
			v[name] = withMicros(name, item)
		}
	case []any:
		for i, item := range v {
			v[i] = withMicros(field, item)
		}
	case string:
		if d, err := time.ParseDuration(v); err == nil && slices.Contains(timeFields, field) {
			return d.Microseconds()
		}
	}
	return value
}
