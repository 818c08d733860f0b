//go:build ondemand

package ondemand

// Enabled reports whether this build downloads files instead of embedding them.
const Enabled = true
