using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.ChangeStreams;

/// <summary>Requests the part of a change stream that follows a cursor.</summary>
[WireRecord]
public sealed partial record ChangeStreamRequest : QueryOptions, IServerRequest
{
    /// <summary>How long a server waits for a change. This is also the interval of the heartbeats.</summary>
    public static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    /// <summary>The datacenter that handles the request.</summary>
    public string Datacenter { get; init; } = "";

    /// <summary>The service to follow. If it is empty, the stream follows <see cref="Prefix"/>.</summary>
    public string Service { get; init; } = "";

    /// <summary>The KV prefix to follow.</summary>
    public ByteString Prefix { get; init; }

    /// <summary>What the client has received. It is null for a new client.</summary>
    public ChangeStreamCursor? Cursor { get; init; }

    /// <summary>The <see cref="ChangeStreamReply.StateAfter"/> of the previous reply.</summary>
    public ByteString StateAfter { get; init; }

    /// <summary>Returns the request for the part that follows a reply. That request may block.</summary>
    public ChangeStreamRequest ContinueAfter(ChangeStreamReply reply) =>
        this with
        {
            Cursor = reply.CreateCursor(reply.Index),
            StateAfter = reply.StateAfter,
            MinQueryIndex = reply.Index,
            MaxQueryTime = GoDuration.From(WaitMax),
        };
}
