package patroni

// The fields of released types cannot change their type, so these methods return them as an Enum.

func (m Member) TypedRole() Enum[MemberRole] { return MemberRole(m.Role) }
func (m Member) TypedState() Enum[State]     { return State(m.State) }

func (c Cluster) TypedKind() Enum[ClusterKind] { return ClusterKind(c.Kind) }

func (e Event) TypedKind() Enum[EventKind] { return EventKind(e.Kind) }

func (s Status) TypedSource() Enum[SourceKind] { return SourceKind(s.Source) }

func (d Discovery) TypedSource() Enum[SourceKind] { return SourceKind(d.Source) }

func (p SourceProblem) TypedKind() Enum[ProblemKind] { return ProblemKind(p.Kind) }

func (c ClusterStatus) TypedVerdict() Enum[Verdict] { return Verdict(c.Verdict) }

func (p Problem) TypedKind() Enum[ProblemKind]  { return ProblemKind(p.Kind) }
func (p Problem) TypedSeverity() Enum[Severity] { return Severity(p.Severity) }

func (s Synchronous) TypedMode() Enum[SyncMode] { return SyncMode(s.Mode) }

func (m MemberStatus) TypedRole() Enum[MemberRole]        { return MemberRole(m.Role) }
func (m MemberStatus) TypedState() Enum[State]            { return State(m.State) }
func (m MemberStatus) TypedReplicationState() Enum[State] { return State(m.ReplicationState) }
func (m MemberStatus) TypedLagSource() Enum[FactSource]   { return FactSource(m.LagSource) }
func (m MemberStatus) TypedRoleSource() Enum[FactSource]  { return FactSource(m.RoleSource) }

func (m MemberStatus) TypedReasons() []Enum[ProblemKind] {
	var reasons []Enum[ProblemKind]
	for _, reason := range m.Reasons {
		reasons = append(reasons, ProblemKind(reason))
	}
	return reasons
}

func (c Config) TypedSynchronousMode() Enum[SyncSetting] { return SyncSetting(c.SynchronousMode) }

func (r ChangeResult) TypedKind() Enum[OutcomeKind] { return OutcomeKind(r.Kind) }
func (r ChangeResult) TypedReason() Enum[Reason]    { return Reason(r.Reason) }

func (r Result) TypedKind() Enum[OutcomeKind] { return OutcomeKind(r.Kind) }
func (r Result) TypedReason() Enum[Reason]    { return Reason(r.Reason) }

func (e *Error) TypedKind() Enum[Kind]         { return e.Kind }
func (e *Error) TypedDelivery() Enum[Delivery] { return e.Delivery }
func (e *Error) TypedReason() Enum[Reason]     { return Reason(e.Reason) }
