package budget

import "testing"

func TestTheSharesFitIntoTheMemory(t *testing.T) {
	for _, m := range []Memory{64 << 20, 256 << 20, 64 << 30} {
		lasting := m.Clusters() + m.Links() + m.Journals() + m.Records() + int64(m.Classes()+3*m.Cache())
		if all := lasting + m.Keyframes() + m.Bodies(); lasting > m.Heap() || all > int64(m) {
			t.Errorf("of %d bytes, %d can be stored, and %d in use", m, lasting, all)
		}
	}
}
