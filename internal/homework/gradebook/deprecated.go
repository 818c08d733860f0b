package gradebook

import (
	"cmp"
	"strconv"
)

// Candidate is a column that the results page used to ask about.
//
// Deprecated: The preview has replaced that question. The type remains because the API of package ui mentions it.
type Candidate struct {
	Column  int    `json:"column"`
	Heading string `json:"heading,omitempty"`
	Sample  string `json:"sample"`
	Email   bool   `json:"email,omitempty"`
	Used    bool   `json:"used,omitempty"`
}

// Value returns the column's heading or number.
func (c Candidate) Value() string { return cmp.Or(c.Heading, strconv.Itoa(c.Column+1)) }
