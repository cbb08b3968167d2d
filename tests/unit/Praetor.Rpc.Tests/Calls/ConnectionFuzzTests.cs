using System.Buffers;
using System.Net;
using System.Text.Json;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Yamux;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Rpc.Tests.Calls;

/// <summary>
/// Sends damaged connections through the code that a server runs before it checks the ACL token of a call.
/// </summary>
public sealed class ConnectionFuzzTests : IServerLink, IRpcMethodVisitor<byte[]>
{
    private const int BytesAllowed = 1 << 20;

    private static readonly byte[] EmptyMap = [0x80];

    [Fact]
    [FuzzTarget(typeof(CallServer))]
    public void Server_survives_broken_calls() =>
        DecoderFuzz.Run(
            [.. CapturedCalls(), .. ServerMethods.All.Select(it => Call(it.Name, it.Accept(this)))],
            bytes => Wait(ServeCallsAsync(new ScriptedConnection(bytes), NewAdmission())),
            BytesAllowed
        );

    [Fact]
    [FuzzTarget(typeof(YamuxSession))]
    public void Server_survives_broken_yamux_sessions()
    {
        var call = Call("KVS.Get", EmptyMap);
        byte[] session =
        [
            .. Frame(FrameType.WindowUpdate, FrameFlags.Syn, stream: 1, []),
            .. Frame(FrameType.Data, FrameFlags.None, stream: 1, call[..10]),
            .. Frame(FrameType.Data, FrameFlags.Syn, stream: 3, call),
            .. Frame(FrameType.Ping, FrameFlags.Syn, stream: 0, []),
            .. Frame(FrameType.Data, FrameFlags.Fin, stream: 1, call[10..]),
            .. Frame(FrameType.WindowUpdate, FrameFlags.Reset, stream: 3, []),
            .. Frame(FrameType.GoAway, FrameFlags.None, stream: 0, []),
        ];
        DecoderFuzz.Run([session], bytes => Wait(ServeSessionAsync(bytes)), BytesAllowed);
    }

    /// <summary>Encodes the request again, as a follower does when it forwards the call.</summary>
    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        method.EncodeRequest(new ArrayBufferWriter<byte>(), request);
        return ValueTask.FromResult<RpcResult<TReply>>(RpcError.PermissionDenied);
    }

    /// <summary>Encodes a request with default values, because a fuzzer cannot guess the names of the fields.</summary>
    byte[] IRpcMethodVisitor<byte[]>.Visit<TRequest, TReply>(RpcMethod<TRequest, TReply> method)
    {
        if (method.TryDecodeRequest(EmptyMap) is not TRequest request)
        {
            return EmptyMap;
        }

        var output = new ArrayBufferWriter<byte>();
        method.EncodeRequest(output, request);
        return output.WrittenSpan.ToArray();
    }

    private static IEnumerable<byte[]> CapturedCalls() =>
        Directory
            .GetFiles(Path.Combine(AppContext.BaseDirectory, "CapturedCalls"))
            .Order(StringComparer.Ordinal)
            .SelectMany(File.ReadLines)
            .Select(static line => JsonElement.Parse(line))
            .Select(static row =>
                Call($"{row.GetProperty("method")}", Convert.FromHexString($"{row.GetProperty("request")}"))
            );

    private static byte[] Call(string method, byte[] request)
    {
        var header = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(header);
        new CallHeader(1, method).Write(ref writer);
        return [.. header.WrittenSpan, .. request];
    }

    private static byte[] Frame(FrameType type, FrameFlags flags, uint stream, byte[] content)
    {
        var header = new byte[YamuxHeader.Size];
        new YamuxHeader(type, flags, stream, (uint)content.Length).Write(header);
        return [.. header, .. content];
    }

#pragma warning disable VSTHRD002 // Fuzzers are synchronous, and parts of the server continue on the thread pool.
    private static bool Wait(Task<bool> serving) => serving.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002

    private async Task<bool> ServeSessionAsync(byte[] bytes)
    {
        var admission = NewAdmission();
        var session = new YamuxSession(new ScriptedConnection(bytes), isClient: false, admission.Time)
        {
            NewClaim = admission.NewClaim,
        };
        var running = session.RunAsync(CancellationToken.None);
        while (await session.AcceptAsync(CancellationToken.None) is { } stream)
        {
            await ServeCallsAsync(stream, admission);
        }

        return await running is "";
    }

    private async Task<bool> ServeCallsAsync(Stream stream, CallAdmission admission)
    {
        await using var closing = stream;
        try
        {
            await new CallServer(this, static _ => true, admission).ServeAsync(stream, CancellationToken.None);
            return true;
        }
        catch (Exception rejection) when (rejection is IOException or WireFormatException)
        {
            return false;
        }
    }

    private static CallAdmission NewAdmission()
    {
        var clock = new TimerClock();
        var queue = new FairQueue(processors: 1, new MemoryAccount(heapBytes: 1 << 30, buffersMax: 256 << 20), clock)
        {
            Identify = static (_, address) => ClientId.FromAddress(address, ClientLevel.Anonymous),
        };
        return new CallAdmission(queue, IPAddress.Loopback, AuthorizeLarge: null, clock);
    }
}
