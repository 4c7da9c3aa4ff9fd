package wire

import "mirrorsim/model/id"

// Asked is what tells one request of a node from another one, and to which of them an answer belongs.
type Asked struct {
	API         API          // of the request
	Partition   id.Partition // that it is about, the zero value if about none or several
	Correlation uint32
}

// AskedOf is that of a request, or of the request that an answer answers. Commands of the runner have none.
func AskedOf(b Body) (x Asked, ok bool) {
	c, ok := b.(correlated)
	if !ok {
		return Asked{}, false
	}
	x = c.asked()
	x.API = b.API() - b.API()%2
	return x, true
}

// correlated is a request or a response.
type correlated interface {
	asked() Asked // without the API
}

// placed identifies a message about one partition.
func placed(p id.Partition, correlation uint32) Asked {
	return Asked{Partition: p, Correlation: correlation}
}

// unplaced identifies a message about no partition, or about several.
func unplaced(correlation uint32) Asked { return Asked{Correlation: correlation} }

// Messages of reads and writes.

func (b *ProduceRequest) asked() Asked         { return placed(b.Partition, b.Correlation) }
func (b *ProduceResponse) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *FetchRequest) asked() Asked           { return placed(b.Partition, b.Correlation) }
func (b *FetchResponse) asked() Asked          { return placed(b.Partition, b.Correlation) }
func (b *ListOffsetsRequest) asked() Asked     { return placed(b.Partition, b.Correlation) }
func (b *ListOffsetsResponse) asked() Asked    { return placed(b.Partition, b.Correlation) }
func (b *MetadataRequest) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *MetadataResponse) asked() Asked       { return placed(b.Partition, b.Correlation) }
func (b *InitProducerIdRequest) asked() Asked  { return unplaced(b.Correlation) }
func (b *InitProducerIdResponse) asked() Asked { return unplaced(b.Correlation) }

func (b *OffsetForLeaderEpochRequest) asked() Asked  { return placed(b.Partition, b.Correlation) }
func (b *OffsetForLeaderEpochResponse) asked() Asked { return placed(b.Partition, b.Correlation) }

// Messages of brokers, controllers and mirrors.

func (b *AlterPartitionRequest) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *AlterPartitionResponse) asked() Asked       { return placed(b.Partition, b.Correlation) }
func (b *BumpLeaderEpochRequest) asked() Asked       { return placed(b.Partition, b.Correlation) }
func (b *BumpLeaderEpochResponse) asked() Asked      { return placed(b.Partition, b.Correlation) }
func (b *BrokerHeartbeatRequest) asked() Asked       { return unplaced(b.Correlation) }
func (b *BrokerHeartbeatResponse) asked() Asked      { return unplaced(b.Correlation) }
func (b *AllocateProducerIdsResponse) asked() Asked  { return unplaced(b.Correlation) }
func (b *ControllerHeartbeatRequest) asked() Asked   { return unplaced(b.Correlation) }
func (b *ControllerHeartbeatResponse) asked() Asked  { return unplaced(b.Correlation) }
func (b *AppendMetadataRequest) asked() Asked        { return unplaced(b.Correlation) }
func (b *AppendMetadataResponse) asked() Asked       { return unplaced(b.Correlation) }
func (b *MetadataFetchRequest) asked() Asked         { return unplaced(b.Correlation) }
func (b *MetadataFetchResponse) asked() Asked        { return unplaced(b.Correlation) }
func (b *AllocateProducerIdsRequest) asked() Asked   { return unplaced(b.Correlation) }
func (b *LastMirroredPositionRequest) asked() Asked  { return placed(b.Partition, b.Correlation) }
func (b *LastMirroredPositionResponse) asked() Asked { return placed(b.Partition, b.Correlation) }
func (b *ReadMirrorStatesRequest) asked() Asked      { return placed(b.Partition, b.Correlation) }
func (b *ReadMirrorStatesResponse) asked() Asked     { return placed(b.Partition, b.Correlation) }
func (b *WriteMirrorStatesRequest) asked() Asked     { return placed(b.Record.Partition, b.Correlation) }
func (b *WriteMirrorStatesResponse) asked() Asked    { return placed(b.Partition, b.Correlation) }

// Messages of groups and transactions.

func (b *OffsetCommitRequest) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *OffsetCommitResponse) asked() Asked       { return placed(b.Partition, b.Correlation) }
func (b *OffsetFetchRequest) asked() Asked         { return placed(b.Partition, b.Correlation) }
func (b *OffsetFetchResponse) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *BoundOffsetRequest) asked() Asked         { return placed(b.Partition, b.Correlation) }
func (b *BoundOffsetResponse) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *LowerOffsetsRequest) asked() Asked        { return placed(b.Partition, b.Correlation) }
func (b *LowerOffsetsResponse) asked() Asked       { return placed(b.Partition, b.Correlation) }
func (b *JoinGroupRequest) asked() Asked           { return unplaced(b.Correlation) }
func (b *JoinGroupResponse) asked() Asked          { return unplaced(b.Correlation) }
func (b *HeartbeatRequest) asked() Asked           { return unplaced(b.Correlation) }
func (b *HeartbeatResponse) asked() Asked          { return unplaced(b.Correlation) }
func (b *LeaveGroupRequest) asked() Asked          { return unplaced(b.Correlation) }
func (b *LeaveGroupResponse) asked() Asked         { return unplaced(b.Correlation) }
func (b *ListGroupsResponse) asked() Asked         { return unplaced(b.Correlation) }
func (b *ListGroupsRequest) asked() Asked          { return unplaced(b.Correlation) }
func (b *AddPartitionsToTxnRequest) asked() Asked  { return placed(b.Partition, b.Correlation) }
func (b *AddPartitionsToTxnResponse) asked() Asked { return placed(b.Partition, b.Correlation) }
func (b *WriteTxnMarkersRequest) asked() Asked     { return placed(b.Partition, b.Correlation) }
func (b *WriteTxnMarkersResponse) asked() Asked    { return placed(b.Partition, b.Correlation) }
func (b *FindCoordinatorRequest) asked() Asked     { return unplaced(b.Correlation) }
func (b *FindCoordinatorResponse) asked() Asked    { return unplaced(b.Correlation) }
func (b *EndTxnRequest) asked() Asked              { return unplaced(b.Correlation) }
func (b *EndTxnResponse) asked() Asked             { return unplaced(b.Correlation) }

func (b *AddOffsetsToTxnRequest) asked() Asked  { return unplaced(b.Correlation) }
func (b *AddOffsetsToTxnResponse) asked() Asked { return unplaced(b.Correlation) }
func (b *TxnOffsetCommitRequest) asked() Asked  { return placed(b.Partition, b.Correlation) }
func (b *TxnOffsetCommitResponse) asked() Asked { return placed(b.Partition, b.Correlation) }

// Messages of admins for topics and mirrors.

func (b *DeleteRecordsRequest) asked() Asked               { return placed(b.Partition, b.Correlation) }
func (b *DeleteRecordsResponse) asked() Asked              { return placed(b.Partition, b.Correlation) }
func (b *DescribeMirrorsRequest) asked() Asked             { return placed(b.Partition, b.Correlation) }
func (b *DescribeMirrorsResponse) asked() Asked            { return placed(b.Partition, b.Correlation) }
func (b *AlterPartitionReassignmentsRequest) asked() Asked { return placed(b.Partition, b.Correlation) }
func (b *AlterPartitionReassignmentsResponse) asked() Asked {
	return placed(b.Partition, b.Correlation)
}
func (b *ElectLeadersRequest) asked() Asked             { return placed(b.Partition, b.Correlation) }
func (b *ElectLeadersResponse) asked() Asked            { return placed(b.Partition, b.Correlation) }
func (b *MirrorTopicsRequest) asked() Asked             { return unplaced(b.Correlation) }
func (b *MirrorTopicsResponse) asked() Asked            { return unplaced(b.Correlation) }
func (b *CreateMirrorRequest) asked() Asked             { return unplaced(b.Correlation) }
func (b *CreateMirrorResponse) asked() Asked            { return unplaced(b.Correlation) }
func (b *DeleteMirrorRequest) asked() Asked             { return unplaced(b.Correlation) }
func (b *DeleteMirrorResponse) asked() Asked            { return unplaced(b.Correlation) }
func (b *DeleteTopicsRequest) asked() Asked             { return unplaced(b.Correlation) }
func (b *DeleteTopicsResponse) asked() Asked            { return unplaced(b.Correlation) }
func (b *CreatePartitionsRequest) asked() Asked         { return unplaced(b.Correlation) }
func (b *CreatePartitionsResponse) asked() Asked        { return unplaced(b.Correlation) }
func (b *DescribeTopicPartitionsResponse) asked() Asked { return unplaced(b.Correlation) }
func (b *DescribeTopicPartitionsRequest) asked() Asked  { return unplaced(b.Correlation) }
func (b *CreateTopicsRequest) asked() Asked             { return unplaced(b.Correlation) }
func (b *CreateTopicsResponse) asked() Asked            { return unplaced(b.Correlation) }

// Messages of admins for configs and ACLs.

func (b *IncrementalAlterConfigsRequest) asked() Asked  { return unplaced(b.Correlation) }
func (b *IncrementalAlterConfigsResponse) asked() Asked { return unplaced(b.Correlation) }
func (b *DescribeConfigsRequest) asked() Asked          { return unplaced(b.Correlation) }
func (b *DescribeConfigsResponse) asked() Asked         { return unplaced(b.Correlation) }
func (b *CreateAclsRequest) asked() Asked               { return unplaced(b.Correlation) }
func (b *CreateAclsResponse) asked() Asked              { return unplaced(b.Correlation) }
func (b *DeleteAclsRequest) asked() Asked               { return unplaced(b.Correlation) }
func (b *DeleteAclsResponse) asked() Asked              { return unplaced(b.Correlation) }
func (b *DescribeAclsResponse) asked() Asked            { return unplaced(b.Correlation) }
func (b *DescribeAclsRequest) asked() Asked             { return unplaced(b.Correlation) }
