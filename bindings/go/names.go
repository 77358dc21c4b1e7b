package patroni

// Member returns the member with this Name, or else with this PatroniName or Alias. It returns nil
// if there is none, or if there are several.
func (c Cluster) Member(name string) *Member { return findMember(c.Members, name) }

// Member returns the member with this Name, or else with this PatroniName or Alias. It returns nil
// if there is none, or if there are several.
func (c ClusterStatus) Member(name string) *MemberStatus { return findMember(c.Members, name) }

type memberNames struct{ name, patroniName, alias string }

func (m Member) names() memberNames       { return memberNames{m.Name, m.PatroniName, m.Alias} }
func (m MemberStatus) names() memberNames { return memberNames{m.Name, m.PatroniName, m.Alias} }

func findMember[M interface{ names() memberNames }](members []M, name string) *M {
	if name == "" { // It would match every member without an alias.
		return nil
	}
	for i, member := range members {
		if member.names().name == name {
			return &members[i]
		}
	}
	var found *M
	for i, member := range members {
		if names := member.names(); names.patroniName == name || names.alias == name {
			if found != nil {
				return nil
			}
			found = &members[i]
		}
	}
	return found
}
