package ring

// Leadership is a node's claim that it is the leader of the cluster. The zero value means that the
// node does not lead.
type Leadership struct {
	Epoch   uint64 // epoch of the leader's lease; the node with the highest epoch leads
	Catalog string // id of the leader's catalog
	// Generation is that of the leader's library. The claim counts only while no member knows a later one.
	Generation uint64
}

// SetLeadership tells the other nodes that this node leads or, with the zero value, that it does
// not.
func (r *Ring) SetLeadership(l Leadership) {
	r.members.editSelf(func(n *memberRecord) { n.report.lead = l })
	r.sendReport()
	r.notifyChanged()
}

// SetGeneration tells the other nodes the latest generation of the library that this node knows.
func (r *Ring) SetGeneration(generation uint64) {
	r.members.editSelf(func(n *memberRecord) { n.report.generation = generation })
	r.sendReport()
	r.notifyChanged()
}

// Generation returns the latest generation that any member knows.
func (r *Ring) Generation() uint64 {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	return r.members.generation()
}

// generation needs the lock.
func (r *memberTable) generation() (latest uint64) {
	for _, n := range r.byID {
		latest = max(latest, n.report.generation, n.report.lead.Generation)
	}
	return latest
}

// LeadsEarlierGeneration reports whether a member has a claim to lead that does not count.
func (r *Ring) LeadsEarlierGeneration(id NodeID) bool {
	r.members.mu.Lock()
	defer r.members.mu.Unlock()
	n := r.members.byID[id]
	return n != nil && n.report.lead.Epoch > 0 && n.report.lead.Generation < r.members.generation()
}

// Leader returns the node that claims to lead the latest generation with the highest epoch. It returns a node that is gone
// only if no present one claims that: a copied library may continue with a lower epoch than the lost leader had.
// Leader returns false if no node claims to lead.
func (r *Ring) Leader() (NodeID, Leadership, bool) { return r.members.leader() }

// leader returns the node that claims to lead with the highest epoch. Two nodes with different
// catalogs may claim the same epoch. Then all nodes choose the one with the lower id.
func (r *memberTable) leader() (id NodeID, l Leadership, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	latest := r.generation()
	for _, present := range [...]bool{true, false} {
		for other, n := range r.byID {
			if e := n.report.lead.Epoch; n.present == present && n.report.lead.Generation == latest && (e > l.Epoch || (e > 0 && e == l.Epoch && other < id)) {
				id, l, ok = other, n.report.lead, true
			}
		}
		if ok {
			break
		}
	}
	return id, l, ok
}
