package labtrace

import "reflect"

var (
	commandValid  = names(`commandvalid`)
	commandIndex  = names(`commandindex`)
	snapshotValid = names(`snapshotvalid`)
	snapshotIndex = names(`snapshotindex`)
)

// Applied is called when the tester receives an ApplyMsg.
func Applied(applyCh, message interface{}) {
	mu.Lock()
	defer mu.Unlock()
	s := servers[keyOf(applyCh)]
	if s == nil {
		return
	}
	v := reflect.ValueOf(message)
	all := fieldsOf(v.Type())
	isSet := func(p pattern) bool {
		flag := p.find(all, isBool).in(v)
		return flag.IsValid() && flag.Bool()
	}
	var apply fields
	var c claim
	var ok bool
	if c.index, ok = snapshotIndex.find(all, isNumber).number(v); ok && isSet(snapshotValid) {
		apply = fields{"snapshot": true, "index": c.index}
	} else if c.index, ok = commandIndex.find(all, isNumber).number(v); ok && isSet(commandValid) {
		apply = fields{"index": c.index}
		if c.command = commandOf(entryCommand.find(all, isInterface).in(v)); c.command != "" {
			apply["command"] = c.command
			noteApplied(c.command, c.index)
		}
	} else {
		return
	}
	learned.hidesNoOps = learned.hidesNoOps || s.log.view.skipsNoOps(c)
	switch {
	case s.layout != nil && s.layout.entry.serviceIndex != nil:
		if index, ok := s.log.view.indexForService(c.index); ok {
			s.emit(now(), fields{"applied": index})
		}
	case learned.hidesNoOps:
		if index, ok := s.log.view.findAfter(s.applied, c.command); ok {
			s.applied = index
			s.emit(now(), fields{"applied": index})
		}
	default:
		s.emit(now(), fields{"apply": apply})
		if s.applied = c.index; c.command != "" {
			s.checkClaim(byApplying, c)
			s.checkCommit(byApplying, c.index)
		}
	}
}
