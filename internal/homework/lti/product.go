package lti

import (
	"cmp"
	"strings"
)

// A product is the software that a platform runs. Each treats scores in its own way: see docs/reference/lti.md.
type product string

const (
	unknownProduct product = "" // an earlier release wrote the link, and nobody has opened the activity since
	canvas         product = "canvas"
	moodle         product = "moodle"
	otherProduct   product = "other"
)

func (l *Launch) product() product {
	if p := product(strings.ToLower(l.claims.Product.Family)); p == canvas || p == moodle {
		return p
	}
	return cmp.Or(productAt(l.lineItem()), otherProduct)
}

// productAt recognizes a product by the URL of a line item.
func productAt(lineItem string) product {
	switch {
	case strings.Contains(lineItem, "/api/lti/courses/"):
		return canvas
	case strings.Contains(lineItem, "/mod/lti/services.php"):
		return moodle
	}
	return unknownProduct
}

// Canvas's result service reports the tool's last score, unless a teacher has typed a grade since. It doesn't report a grade that was
// typed earlier. A probe finds such a grade without replacing it: it is a score with prioritize_non_tool_grade, which only fills an
// empty cell. If a person gave the grade that stays, Canvas takes the probe's score for points (Lti::Result#scaled_result_score), so
// a probe out of probeMaximum reads back as more than typedAbove percent.
const (
	probeMaximum = 10_000_000
	typedAbove   = 1000
)

// mayBeStuck reports whether the gradebook may have kept an earlier score than the last one. One release sent every score with
// prioritize_non_tool_grade. It is the only one that wrote Worked without Replaces.
func (c *column) mayBeStuck(d delivery) bool {
	return (c.product == canvas || c.product == unknownProduct) && !d.Replaces && !d.Worked.IsZero() && (d.Sent != nil || d.Tried > 0)
}
