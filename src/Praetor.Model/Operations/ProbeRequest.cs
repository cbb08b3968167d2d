using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Operations;

/// <summary>Asks a server whether it can do its work (<c>Praetor.Probe</c>).</summary>
[WireRecord]
public sealed partial record ProbeRequest : IServerRequest
{
    /// <summary>A request of several full packets, which a path with a wrong MTU drops.</summary>
    public static ProbeRequest Padded { get; } = new() { Padding = new string('.', 4096) };

    /// <summary>Bytes without a meaning.</summary>
    public ByteString Padding { get; init; }

    /// <inheritdoc/>
    string IServerRequest.Token => "";
}

/// <summary>What a server has found out about itself.</summary>
[WireRecord]
public sealed partial record ProbeReply
{
    /// <summary>The number of a <see cref="ServerFault"/>.</summary>
    public int Fault { get; init; }

    /// <summary>How long the server has had a fault without interruption.</summary>
    public GoDuration FailingFor { get; init; }

    /// <summary>Bytes without a meaning, which test the path back to the caller.</summary>
    public ByteString Padding { get; init; }
}
