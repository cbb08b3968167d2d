using System.Buffers;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;

namespace Praetor.Model.Rpc;

/// <summary>An RPC method of the servers, without the types of its request and reply.</summary>
public abstract class RpcMethod
{
    private protected RpcMethod(string name, MethodTraits traits)
    {
        Name = name;
        IsRead = traits.IsRead;
        IsShared = traits.IsShared;
        Priority = traits.Priority;
        IsRateLimited = traits.IsRateLimited;
    }

    /// <summary>Its name on the wire: <c>KVS.Apply</c>.</summary>
    public string Name { get; }

    /// <summary>
    /// Whether the method counts as a read. A read may be abandoned or sent again at any time, so running it twice must
    /// be harmless. For example, renewing a session is a read, and firing a user event is a write.
    /// </summary>
    public bool IsRead { get; }

    /// <summary>
    /// Whether a client agent lets equal requests share one call. Share only frequent reads whose reply is the same
    /// for every client. For example, a prepared query shuffles its instances, so it is not shared.
    /// </summary>
    public bool IsShared { get; }

    public CallPriority Priority { get; }

    /// <summary>Whether <c>limits.request_limits</c> applies to the method.</summary>
    public bool IsRateLimited { get; }

    /// <summary>
    /// Whether the method is called through gRPC, because Consul offers it only there. Its name is then specific to
    /// Praetor.
    /// </summary>
    public bool IsGrpc { get; internal init; }

    /// <summary>
    /// Whether every successful call writes nodes, services or checks. It is false for a transaction, whose effect
    /// depends on its operations.
    /// </summary>
    public bool ChangesCatalog { get; internal init; }

    /// <summary>Whether a successful call may change what ACL tokens are allowed to do.</summary>
    public bool MayChangeAcls { get; internal init; }

    /// <summary>Calls the visitor with the types of the request and the reply.</summary>
    public abstract TResult Accept<TResult>(IRpcMethodVisitor<TResult> visitor);

    /// <summary>Decodes a request for code that does not know its type. Returns null if it is malformed.</summary>
    public abstract object? TryDecodeRequest(ReadOnlySpan<byte> bytes);

    /// <summary>About how much memory a reply of this method refers to. Takes as long as encoding it.</summary>
    public abstract long EstimateMemory(object reply);

    /// <inheritdoc/>
    public override string ToString() => Name;
}

/// <summary>Code for a method that was found by its name, and needs the types of its request and reply.</summary>
public interface IRpcMethodVisitor<out TResult>
{
    /// <summary>Called by <see cref="RpcMethod.Accept"/>.</summary>
    TResult Visit<TRequest, TReply>(RpcMethod<TRequest, TReply> method);
}

/// <summary>An RPC method with the types and codecs of its request and reply.</summary>
/// <typeparam name="TRequest">The type of the request.</typeparam>
/// <typeparam name="TReply">The type of the reply.</typeparam>
public sealed class RpcMethod<TRequest, TReply> : RpcMethod
{
    // Memory budgets charge a request by its size on arrival, so it must not grow much when it is forwarded or logged.
    // This is enough for two checks with binary output. A request with more is not rejected, because a Consul agent
    // could then not report the status of such checks.
    private const int TextGrowthMax = 16 * 1024;

    internal RpcMethod(string name, MethodTraits traits, WireCodec<TRequest> request, WireCodec<TReply> reply)
        : base(name, traits)
    {
        RequestCodec = request;
        ReplyCodec = reply;
    }

    public WireCodec<TRequest> RequestCodec { get; }

    public WireCodec<TReply> ReplyCodec { get; }

    /// <inheritdoc/>
    public override TResult Accept<TResult>(IRpcMethodVisitor<TResult> visitor) => visitor.Visit(this);

    /// <inheritdoc/>
    public override long EstimateMemory(object reply)
    {
        // Counting encoded pieces would underestimate these replies. A short tag would count as only 20 of its 32
        // bytes, and instances with checks are written as one piece.
        switch (reply)
        {
            case IndexedCheckServiceNodes instances:
                return instances.HeapBytes();
            case IndexedServiceNodes instances:
                return instances.HeapBytes();
            case IndexedServices services:
                return services.HeapBytes();
            case PreparedQueryExecuteResponse result:
                return result.HeapBytes();
        }

        var counter = ReplyCodec.Count((TReply)reply);
        return new DecodedSize(counter.Pieces, Records: 0).EstimateReplyBytes(counter.Count);
    }

    /// <summary>Appends the encoded request.</summary>
    public void EncodeRequest(IBufferWriter<byte> output, TRequest request)
    {
        var writer = new MsgPackWriter(output);
        RequestCodec.Write(ref writer, request);
    }

    /// <exception cref="WireFormatException">The bytes are not a valid reply.</exception>
    public TReply DecodeReply(ReadOnlySpan<byte> bytes)
    {
        var reader = new MsgPackReader(bytes);
        return ReplyCodec.Read(ref reader);
    }

    /// <exception cref="WireFormatException">The bytes are not a valid request, or have too many elements.</exception>
    public TRequest DecodeRequest(ReadOnlySpan<byte> bytes)
    {
        RequestElements.Check(bytes);
        var reader = new MsgPackReader(bytes, MsgPackReader.RequestDepthMax)
        {
            // A byte grows by two at most, so ordinary requests need no counting.
            GrowthLeft = bytes.Length > TextGrowthMax / 2 ? TextGrowthMax : null,
        };
        return RequestCodec.Read(ref reader);
    }

    /// <inheritdoc/>
    public override object? TryDecodeRequest(ReadOnlySpan<byte> bytes)
    {
        try
        {
            return DecodeRequest(bytes);
        }
        catch (WireFormatException)
        {
            // The caller reports the error when it calls DecodeRequest.
            return null;
        }
    }

    /// <summary>Appends the encoded reply.</summary>
    public void EncodeReply(IBufferWriter<byte> output, TReply reply)
    {
        var writer = new MsgPackWriter(output);
        ReplyCodec.Write(ref writer, reply);
    }
}
