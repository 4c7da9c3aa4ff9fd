package wire

import "mirrorsim/model/id"

// ForClient is a copy of an admin's request, or of the answer to one, that names client as who asked first; nil where b
// is neither.
func ForClient(b Body, client id.Node) Body {
	c, to, _ := copied(b)
	if to != nil {
		*to = client
	}
	return c
}

// Numbered is a copy of an admin's request as the admin sends it: under a correlation of its own, and without a client.
// It is nil where b is no such request.
func Numbered(b Body, correlation uint32) Body {
	c, to, n := copied(b)
	if c == nil {
		return nil
	}
	if to != nil {
		*to = id.None
	}
	*n = correlation
	return c
}

// ClientOf is who asked first; None where b has no such field, or no broker has forwarded it.
func ClientOf(b Body) id.Node {
	if _, to, _ := copied(b); to != nil {
		return *to
	}
	return id.None
}

// copied is a copy of an admin's request or of its answer, with the copy's client, which requests that no broker forwards
// (DeleteRecords, OffsetCommit, InitProducerId) have not, and its correlation.
func copied(b Body) (Body, *id.Node, *uint32) {
	if b, ok := b.(copier); ok {
		c := b.clone()
		return c.body, c.client, c.correlation
	}
	return nil, nil, nil
}

// copier is an admin's request or its answer. The methods have value receivers, which makes the copy.
type copier interface {
	clone() fields
}

// fields is a message with pointers to the fields that forwarding changes.
type fields struct {
	body        Body
	client      *id.Node
	correlation *uint32
}

func (b MirrorTopicsRequest) clone() fields     { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateMirrorRequest) clone() fields     { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteMirrorRequest) clone() fields     { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteTopicsRequest) clone() fields     { return fields{&b, &b.Client, &b.Correlation} }
func (b CreatePartitionsRequest) clone() fields { return fields{&b, &b.Client, &b.Correlation} }
func (b AlterPartitionReassignmentsRequest) clone() fields {
	return fields{&b, &b.Client, &b.Correlation}
}
func (b ElectLeadersRequest) clone() fields            { return fields{&b, &b.Client, &b.Correlation} }
func (b DescribeMirrorsRequest) clone() fields         { return fields{&b, &b.Client, &b.Correlation} }
func (b IncrementalAlterConfigsRequest) clone() fields { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateTopicsRequest) clone() fields            { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateAclsRequest) clone() fields              { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteAclsRequest) clone() fields              { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteRecordsRequest) clone() fields           { return fields{&b, nil, &b.Correlation} }
func (b OffsetCommitRequest) clone() fields            { return fields{&b, nil, &b.Correlation} }
func (b InitProducerIdRequest) clone() fields          { return fields{&b, nil, &b.Correlation} }
func (b MirrorTopicsResponse) clone() fields           { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateMirrorResponse) clone() fields           { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteMirrorResponse) clone() fields           { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteTopicsResponse) clone() fields           { return fields{&b, &b.Client, &b.Correlation} }
func (b CreatePartitionsResponse) clone() fields       { return fields{&b, &b.Client, &b.Correlation} }
func (b AlterPartitionReassignmentsResponse) clone() fields {
	return fields{&b, &b.Client, &b.Correlation}
}
func (b ElectLeadersResponse) clone() fields            { return fields{&b, &b.Client, &b.Correlation} }
func (b DescribeMirrorsResponse) clone() fields         { return fields{&b, &b.Client, &b.Correlation} }
func (b IncrementalAlterConfigsResponse) clone() fields { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateTopicsResponse) clone() fields            { return fields{&b, &b.Client, &b.Correlation} }
func (b CreateAclsResponse) clone() fields              { return fields{&b, &b.Client, &b.Correlation} }
func (b DeleteAclsResponse) clone() fields              { return fields{&b, &b.Client, &b.Correlation} }

// Refuse is the answer to an admin's request as a whole with an error code: without results, for the same client. It is
// nil where b is no such request.
func Refuse(b Body, code Code) Body {
	switch b := b.(type) {
	case *MirrorTopicsRequest:
		return &MirrorTopicsResponse{Action: b.Action, Code: code, Client: b.Client, Correlation: b.Correlation}
	case *CreateMirrorRequest:
		return &CreateMirrorResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *DeleteMirrorRequest:
		return &DeleteMirrorResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *DeleteTopicsRequest:
		return &DeleteTopicsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *CreatePartitionsRequest:
		return &CreatePartitionsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *AlterPartitionReassignmentsRequest:
		return &AlterPartitionReassignmentsResponse{Partition: b.Partition, Code: code, Client: b.Client, Correlation: b.Correlation}
	case *ElectLeadersRequest:
		return &ElectLeadersResponse{Partition: b.Partition, Code: code, Leader: id.None, Client: b.Client, Correlation: b.Correlation}
	case *DescribeMirrorsRequest:
		return &DescribeMirrorsResponse{Partition: b.Partition, Code: code, Client: b.Client, Correlation: b.Correlation}
	case *IncrementalAlterConfigsRequest:
		return &IncrementalAlterConfigsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *CreateTopicsRequest:
		return &CreateTopicsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *CreateAclsRequest:
		return &CreateAclsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *DeleteAclsRequest:
		return &DeleteAclsResponse{Code: code, Client: b.Client, Correlation: b.Correlation}
	case *DeleteRecordsRequest:
		return &DeleteRecordsResponse{Partition: b.Partition, Code: code, LogStart: -1, Correlation: b.Correlation}
	}
	return nil
}
