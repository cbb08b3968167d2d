using Praetor.Grpc.Serving;

namespace Praetor.Grpc.Protos;

// The other part is generated from peerstream.proto.
internal sealed partial class ReplicationMessage : IMeasuredMessage
{
    public int WireLength { get; set; }
}
