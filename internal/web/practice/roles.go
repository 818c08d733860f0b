package practice

import (
	"slices"
	"strings"

	"raftplayground/internal/practice"
	"raftplayground/internal/practice/bank"
)

// anyRole takes the place of a kind, and stands for all those in which the learner plays a server.
const anyRole = "be-the-server"

var roles = slices.DeleteFunc(bank.Kinds(), func(k practice.Kind) bool { return !isRole(k.Name) })

func isRole(kind string) bool { return strings.HasPrefix(kind, "be-") }

// kindFor returns the kind that a name means in a version. For anyRole, the seed picks one.
func kindFor(version int, name string, seed uint64) string {
	if name == anyRole {
		name = roles[seed%uint64(len(roles))].Family()
	}
	return bank.NameIn(version, name)
}
