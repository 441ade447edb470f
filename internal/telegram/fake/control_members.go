package fake

import "net/http"

// memberRoutes adds the control API calls that list and change the members of a channel.
func (s *Server) memberRoutes(mux *http.ServeMux) {
	const members = "/v1/channels/{channel}/members"
	mux.Handle("GET "+members, s.ok(withID("channel", func(_ *http.Request, id int64) (any, error) {
		list, err := s.world.listMembers(id)
		return jsonObject{"members": list}, err
	})))
	mux.Handle("PUT "+members+"/{account}", s.ok(changeInChannel(func(r *http.Request, id int64, option changeOption) (any, error) {
		account, err := pathID(r, "account")
		if err != nil {
			return nil, err
		}
		want, err := decodeBody[memberRequest](r)
		if err != nil {
			return nil, err
		}
		return s.world.setMember(memberKey{id, account}, want, option)
	})))
}
