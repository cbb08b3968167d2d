using System.Buffers;
using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Calling;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;
using Praetor.ServerCalls;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>Calls the methods of a server on its RPC port, with requests that are written as JSON.</summary>
internal sealed class JsonCalls : IServerLink, IAsyncDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private readonly ServerAddress _server;
    private readonly GrpcClient _grpc;
    private readonly ServerConnections _connections;
    private readonly Task _running;

    public JsonCalls(int port, IPAddress? source = null)
    {
        var dialer = new ServerDialer(static () => new PortTls(), TimeProvider.System, source);
        _server = new ServerAddress("alpha", "dc1", $"127.0.0.1:{port}", UsesTls: false);
        _grpc = new GrpcClient(dialer, Limit, Limit);
        _connections = new ServerConnections(
            dialer,
            _grpc,
            Limit,
            TimeProvider.System,
            NullLogger<ServerConnections>.Instance
        )
        {
            GetLockedKeys = static () => new(),
        };
        _running = _connections.RunAsync(_stop.Token);
    }

    public async Task<Reply> SendAsync(string token, string method, string body)
    {
        var request = TokenRequests.Json(body.Length > 0 ? body : "{}");
        (request["Token"], request["Datacenter"]) = (token, "dc1");
        var reply = new ArrayBufferWriter<byte>();
        // That request is a message of protobuf, here an empty one.
        var encoded = method == "AutoConfig.InitialConfiguration" ? new byte[] { 0xa0 } : Encode(request);
        var error = await ServerMethods
            .All.Single(it => it.Name == method)
            .Accept(new EncodedCall(this, encoded, reply, CancellationToken.None));
        var text = error?.Text ?? Encoding.Latin1.GetString(reply.WrittenSpan);
        return new Reply(
            error is null ? 200
                : error.Kind == RpcErrorKind.PermissionDenied ? 403
                : 500,
            text,
            text.Contains("ResultsFilteredByACLs\u00c3", StringComparison.Ordinal)
        );
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => _connections.CallAsync(_server, method, request, cancellationToken);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAny(_running);
        await _connections.DisposeAsync();
        _grpc.Dispose();
        _stop.Dispose();
    }

    private static ReadOnlyMemory<byte> Encode(JsonObject request)
    {
        var bytes = new ArrayBufferWriter<byte>();
        if (request["Entry"] is not { } entry)
        {
            Write(new MsgPackWriter(bytes), request);
            return bytes.WrittenMemory;
        }

        // The change of a configuration entry is a string with its kind and the request.
        var inner = new ArrayBufferWriter<byte>();
        Write(new MsgPackWriter(inner), entry["Kind"]!);
        Write(new MsgPackWriter(inner), request);
        new MsgPackWriter(bytes).WriteRaw(inner.WrittenSpan);
        return bytes.WrittenMemory;
    }

    private static void Write(MsgPackWriter writer, JsonNode node)
    {
        switch (node.GetValueKind())
        {
            case JsonValueKind.Object:
                writer.WriteMapHeader(node.AsObject().Count);
                foreach (var (name, value) in node.AsObject())
                {
                    writer.WriteString(name);
                    Write(writer, value!);
                }

                break;
            case JsonValueKind.Array:
                writer.WriteArrayHeader(node.AsArray().Count);
                foreach (var item in node.AsArray())
                {
                    Write(writer, item!);
                }

                break;
            case JsonValueKind.String:
                writer.WriteString((string)node!);
                break;
            case JsonValueKind.Number:
                writer.WriteInt64((long)node);
                break;
            default:
                writer.WriteBoolean((bool)node);
                break;
        }
    }
}
