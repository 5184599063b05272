package raft

// Persister has other methods and fields than that of any year.
type Persister struct {
	state, image []byte
	vote         int
}

func MakePersister() *Persister { return &Persister{vote: -1} }

func (p *Persister) Put(state, image []byte, vote int)    { *p = Persister{state, image, vote} }
func (p *Persister) Get() (state, image []byte, vote int) { return p.state, p.image, p.vote }
