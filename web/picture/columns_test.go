package picture

import (
	"testing"

	"raftplayground/raft"
	"raftplayground/raft/sim"
	"raftplayground/web/i18n"
)

func TestATableWithoutRoomTriesNoColumns(t *testing.T) {
	log := make(sim.LogState, 500)
	for i := range log {
		log[i] = raft.Entry{Index: raft.Index(i + 1), Term: 1, Kind: raft.NoOp}
	}
	s := inlineScene(&sim.State{Servers: []sim.ServerState{{Server: 1, Log: log}}}, View{}, i18n.For(i18n.English))
	for room := -20.0; room < 100; room += 4 {
		if columns := s.newTable(narrowTable, smallRow).fitColumns(room); float64(len(columns)) > max(1, room/markWidth) {
			t.Errorf("%d columns in %v pixels", len(columns), room)
		}
	}
}
