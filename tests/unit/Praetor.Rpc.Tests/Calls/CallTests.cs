using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Runtime.InteropServices;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Tests.Yamux;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Metrics;
using Xunit;

namespace Praetor.Rpc.Tests.Calls;

public sealed class CallTests : IServerLink, IAsyncDisposable
{
    private const int BudgetBytes = 256 << 20;

    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(3));
    private readonly FairQueue _queue;
    private readonly TimerClock _clock = new();
    private readonly Stream _connection;
    private readonly CallClient _client;
    private readonly Task _serving;
    private readonly List<bool> _traced = [];
    private readonly TaskCompletionSource _waiting = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _cancelled = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public CallTests()
    {
        _queue = new FairQueue(processors: 1, new MemoryAccount(heapBytes: 1 << 30, BudgetBytes), _clock)
        {
            Identify = static (token, address) =>
                ClientId.FromAddress(address, token == "anonymous" ? ClientLevel.Anonymous : ClientLevel.Normal),
        };
        (_connection, var server) = DuplexStream.Create();
        _client = new CallClient(_connection);
        _serving = new CallServer(this, static _ => true, Admission).ServeAsync(server, _stop.Token);
    }

    private CallAdmission Admission =>
        new(
            _queue,
            IPAddress.Loopback,
            (token, _) => ValueTask.FromResult(token == "none" ? RpcError.PermissionDenied : null),
            _clock
        );

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _connection.DisposeAsync();
        await _serving.ContinueWith(static _ => { }, TaskScheduler.Default);
        _stop.Dispose();
    }

    [Fact]
    public async Task Calls_on_one_stream_get_responses_one_after_another()
    {
        foreach (var length in (int[])[1, 100_000, 2_000_000, 2])
        {
            var request = new KeyRequest { Key = new string('k', length) };
            var result = await _client.CallAsync(KvMethods.Get, request, CancellationToken.None);

            Assert.Equal(new string('k', length), Assert.Single(result.Value.Entries!).Key.ToString());
        }
    }

    [Fact]
    public async Task Call_of_a_traced_request_is_in_its_trace_on_the_server_too()
    {
        using (var trace = new RecordedTrace())
        {
            await _client.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" }, CancellationToken.None);
            Assert.Equal(["KVS.Get"], trace.Paths);
        }

        await _client.CallAsync(KvMethods.Get, new KeyRequest { Key = "b" }, CancellationToken.None);
        Assert.Equal([true, false], _traced);
    }

    [Fact]
    public async Task Method_error_keeps_its_text_and_leaves_the_stream_usable()
    {
        var failed = await _client.CallAsync(KvMethods.Get, new KeyRequest(), CancellationToken.None);
        var next = await _client.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" }, CancellationToken.None);

        Assert.Equal(RpcError.PermissionDenied, failed.Error);
        Assert.Null(next.Error);
    }

    [Fact]
    public async Task Call_that_waits_is_cancelled_when_its_caller_disconnects()
    {
        var waiting = _client
            .CallAsync(KvMethods.Get, new KeyRequest { Key = "a", MinQueryIndex = 1 }, CancellationToken.None)
            .AsTask();
        await _waiting.Task.WaitAsync(_stop.Token);
        await _connection.DisposeAsync();

        await _cancelled.Task.WaitAsync(_stop.Token);
        await Assert.ThrowsAnyAsync<Exception>(() => waiting);
    }

    [Fact]
    public async Task Method_that_is_not_offered_is_unknown_to_the_caller()
    {
        var (connection, server) = DuplexStream.Create();
        var serving = new CallServer(this, static _ => false, Admission).ServeAsync(server, _stop.Token);

        var rejected = await new CallClient(connection).CallAsync(
            KvMethods.Get,
            new KeyRequest { Key = "a" },
            CancellationToken.None
        );

        Assert.Equal("rpc: can't find service KVS.Get", rejected.Error?.Text);
        await serving;
        await connection.DisposeAsync();
    }

    [Fact]
    public async Task Request_with_too_many_elements_is_rejected_also_in_a_wrapped_entry()
    {
        const string Rejection = "msgpack: a request of more than 1000000 elements at byte 0";
        var service = new NodeService { Tags = [.. Enumerable.Repeat("", 1_000_000)] };
        var registration = new RegisterRequest { Service = service };
        var registered = await _client.CallAsync(CatalogMethods.Register, registration, _stop.Token);
        Assert.Equal(Rejection, registered.Error?.Text);

        var content = EncodedRecord.Decode(WireRecords.Encode(service));
        foreach (var kind in (string[])[ConfigEntryKinds.Mesh, ConfigEntryKinds.ProxyDefaults])
        {
            var request = new ConfigEntryRequest(new ConfigEntry(kind, content));
            var applied = await _client.CallAsync(ConfigEntryMethods.Apply, request, _stop.Token);
            Assert.Equal(Rejection, applied.Error?.Text);
        }
    }

    /// <summary>The class of CVE-2026-87106.</summary>
    [Fact]
    public async Task Unfinished_request_counts_against_the_budget_until_its_deadline()
    {
        await SendUnfinishedAsync(4 << 20);
        Assert.InRange(_queue.Memory.Buffers.Held, 2 << 20, 8 << 20);

        // The test cannot see when the server sets its timer, so it moves the clock until the server ends.
        while (!_serving.IsCompleted)
        {
            _clock.Advance(CallLimits.ArrivalTimeMax);
            await Task.Yield();
        }

        Assert.Equal(
            "a request did not arrive in time",
            (await Assert.ThrowsAsync<IOException>(() => _serving)).Message
        );
        Assert.Equal(0, _queue.Memory.Buffers.Held);
    }

    /// <summary>A Consul agent turns the text of a rate limit into status 429.</summary>
    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public async Task Overload_error_has_the_rate_limit_text_unless_the_query_may_be_watching_a_lock(
        bool isConsistent,
        bool hasText
    )
    {
        using var all = Admission.ClientOfAddress.TryLease(RequestKind.Brief, _queue.Memory.Capacity);
        var query = new KeyRequest
        {
            Key = "a",
            MinQueryIndex = 1,
            RequireConsistent = isConsistent,
        };

        var error = (await _client.CallAsync(KvMethods.Get, query, _stop.Token)).Error;

        Assert.Equal(RpcErrorCode.Overloaded, error?.Code);
        Assert.Equal(hasText, error?.Text.Contains(WellKnownErrors.RateLimited, StringComparison.Ordinal));
    }

    /// <summary>Bug: the lookup waited behind costly anonymous requests, and the token kept working meanwhile.</summary>
    [Fact]
    public void Token_lookup_bypasses_the_concurrency_limit_even_for_an_anonymous_client()
    {
        var client = _queue.GetClient("anonymous", IPAddress.Loopback);

        Assert.Equal(
            RequestKind.Exempt,
            CallAdmission.Classify(AclMethods.TokenRead, new AclTokenReadRequest(), client)
        );
        Assert.False(CallAdmission.Classify(KvMethods.Get, new KeyRequest(), client).IsVital);
    }

    [Fact]
    public async Task Snapshot_connection_without_a_request_times_out()
    {
        // No request arrives, so no link is called.
        var serving = SnapshotConnection.ServeAsync(new Pipe().Reader.AsStream(), null!, _clock, _stop.Token);

        _clock.Advance(CallLimits.ArrivalTimeMax);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => serving.WaitAsync(TimeSpan.FromSeconds(60)));
    }

    /// <summary>
    /// Bug: one byte behind a blocking query kept the large buffer of its header in the budget of writes for ten
    /// minutes.
    /// </summary>
    [Fact]
    public async Task Bytes_queued_after_a_waiting_call_count_against_the_budget_only_until_their_deadline()
    {
        var message = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(message);
        new CallHeader(9, KvMethods.Get.Name, TraceParent: new string('p', 20_000)).Write(ref writer);
        WireRecords.Encode(new KeyRequest { Key = "a", MinQueryIndex = 1 }, message);
        message.Write<byte>([0x81]);
        await _connection.WriteAsync(message.WrittenMemory);
        await _waiting.Task;

        // The test cannot see when the server sets its timer, so it moves the clock until the server ends.
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (!_serving.IsCompleted && !timeout.IsCancellationRequested)
        {
            _clock.Advance(CallLimits.ArrivalTimeMax);
            await Task.Yield();
        }

        Assert.Equal(0, _queue.Memory.Buffers.Held);
        await Assert.ThrowsAsync<IOException>(() => _serving);
    }

    /// <summary>
    /// Bug: a query that waited kept a megabyte of header, as text and as the buffer of its request, outside of all
    /// budgets.
    /// </summary>
    [Fact]
    public async Task Small_request_keeps_nothing_of_a_large_header()
    {
        var message = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(message);
        new CallHeader(9, KvMethods.Get.Name, TraceParent: new string('p', 100_000)).Write(ref writer);
        writer.WriteMapHeader(0);
        using var claim = Admission.NewClaim();
        using var input = new MemoryStream(message.WrittenSpan.ToArray());
        var messages = new MessageReader(input) { Claim = claim };

        var header = CallHeader.Read((await messages.ReadAsync(CallLimits.HeaderBytesMax, _stop.Token)).Span);
        var request = await messages.ReadAsync(CallLimits.RequestBytesMax, _stop.Token);

        Assert.True(MemoryMarshal.TryGetArray(request, out var kept));
        Assert.Equal((null, 1), (header.TraceParent, kept.Array?.Length));
    }

    [Fact]
    public async Task Anonymous_read_that_waits_takes_nothing_from_the_memory_of_other_clients()
    {
        _ = _client
            .CallAsync(
                KvMethods.Get,
                new KeyRequest
                {
                    Token = "anonymous",
                    Key = new string('k', 100_000),
                    MinQueryIndex = 1,
                },
                _stop.Token
            )
            .AsTask();
        await _waiting.Task;

        Assert.Equal(0, _queue.Memory.Buffers.Held);
        Assert.InRange(_queue.Memory.AnonymousBuffers.Held, 500_000, 600_000);
    }

    /// <summary>
    /// Bug: a probe has no token, and its padding made it wait for the memory of anonymous clients. Anonymous load
    /// thereby made the probes of the leader time out, and the followers asked the leader to step down.
    /// </summary>
    [Fact]
    public async Task Probe_gets_its_reply_when_other_clients_have_used_up_the_memory_budgets()
    {
        using var normal = Admission.NewClaim();
        using var anonymous = _queue.GetClient("anonymous", IPAddress.Broadcast).NewClaim(bytesFree: 0);
        Assert.True(normal.TryResize(normal.BytesMax) && anonymous.TryResize(anonymous.BytesMax));
        _queue.Timeout = TimeSpan.Zero;

        var result = await _client.CallAsync(StatusMethods.Probe, ProbeRequest.Padded, _stop.Token);

        Assert.Null(result.Error);
    }

    /// <summary>Bug: the client of a write got "stream reset", and could not know that a retry was safe.</summary>
    [Theory]
    [InlineData(10_000)]
    [InlineData(1_000_000)]
    public async Task Large_request_gets_a_rate_limit_error_when_the_memory_budget_is_used_up(int length)
    {
        using var others = Admission.NewClaim();
        Assert.True(others.TryResize(BudgetBytes));
        _queue.Timeout = TimeSpan.Zero;

        var small = await _client.CallAsync(KvMethods.Get, new KeyRequest { Key = "a" }, _stop.Token);
        var large = await _client.CallAsync(
            KvMethods.Get,
            new KeyRequest { Key = new string('k', length) },
            _stop.Token
        );

        Assert.Equal((null, RpcErrorKind.RateLimited), (small.Error, large.Error?.Kind));
    }

    [Fact]
    public async Task Reply_waits_for_memory_and_is_then_complete()
    {
        using var others = Admission.NewClaim();
        Assert.True(others.TryResize(BudgetBytes - 100_000));
        using var buffer = new ReplyBuffer { Client = Admission.ClientOfAddress };
        var reply = BuildList(300);

        var encoding = buffer.EncodeAsync(KvMethods.List, reply, _stop.Token).AsTask();
        Assert.False(encoding.IsCompleted);
        others.Dispose();

        Assert.Null(await encoding);
        Assert.Equal(WireRecords.Encode(reply), buffer.Parts.SelectMany(static it => it.ToArray()).ToArray());
        Assert.Equal(buffer.Length, _queue.Memory.Buffers.Held);
    }

    /// <summary>Bug: clients were told to try again, for ever.</summary>
    [Fact]
    public async Task Reply_that_cannot_fit_even_in_an_idle_server_is_rejected_as_too_long()
    {
        using var buffer = new ReplyBuffer
        {
            Client = new FairQueue(1, new MemoryAccount(heapBytes: 1 << 30, buffersMax: 100_000), _clock).GetClient(
                "",
                null
            ),
        };

        var error = await buffer.EncodeAsync(KvMethods.List, BuildList(300), _stop.Token);

        Assert.True(error is { IsTooLarge: true, Kind: RpcErrorKind.Other });
    }

    /// <summary>Bug: a follower received and decoded the replies of its leader without claiming memory.</summary>
    [Theory]
    [InlineData(100_000, null)]
    [InlineData(510_000, WellKnownErrors.ReplyTooLong)]
    [InlineData(900_000, WellKnownErrors.ReplyTooLong)]
    public async Task Received_reply_counts_for_the_client_of_the_request(int length, string? error)
    {
        var follower = new FairQueue(
            processors: 1,
            new MemoryAccount(heapBytes: 1 << 30, buffersMax: 1_000_000),
            _clock
        );
        var client = follower.GetClient("", address: null);
        RpcResult<IndexedDirEntries> result = default;

        Assert.Null(await client.AdmitAsync(RequestKind.Read));
        await client.RunAsync(
            RequestKind.Read,
            new KeyRequest { Key = new string('k', length) },
            async request => result = await _client.CallAsync(KvMethods.Get, request, _stop.Token),
            close: null
        );

        Assert.Equal((error, 0), (result.Error?.Text, (int)follower.Memory.Buffers.Held));
        Assert.Equal(result.TryGet(out var reply, out _), ReplyCopies.GetBytes(reply) >= length);
    }

    [Fact]
    public async Task Large_request_of_a_token_without_permissions_is_not_decoded()
    {
        var service = new NodeService { Tags = [.. Enumerable.Repeat("", 200_000)] };
        var entry = new ConfigEntry(
            ConfigEntryKinds.Mesh,
            EncodedRecord.Empty.With("Name"u8, new string('n', 5 << 20))
        );

        var registered = await _client.CallAsync(
            CatalogMethods.Register,
            new RegisterRequest { Service = service, Token = "none" },
            _stop.Token
        );
        var applied = await _client.CallAsync(
            ConfigEntryMethods.Apply,
            new ConfigEntryRequest(entry, Token: "none"),
            _stop.Token
        );

        Assert.Equal((RpcError.PermissionDenied, RpcError.PermissionDenied), (registered.Error, applied.Error));
    }

    /// <summary>Bug: a follower made 500 bytes of each, and forwarded them.</summary>
    [Theory]
    [InlineData(0x80)]
    [InlineData(0xc0)]
    public async Task Unauthorized_request_with_many_tiny_records_is_denied(byte record)
    {
        var message = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(message);
        new CallHeader(1, CatalogMethods.Register.Name).Write(ref writer);
        writer.WriteMapHeader(2);
        writer.WriteString("Token");
        writer.WriteString("none");
        writer.WriteString("Checks");
        writer.WriteArrayHeader(5000);
        writer.WriteEncoded([.. Enumerable.Repeat(record, 5000)]);
        await _connection.WriteAsync(message.WrittenMemory, _stop.Token);

        var header = await new MessageReader(_connection).ReadAsync(CallLimits.HeaderBytesMax, _stop.Token);

        Assert.Equal(RpcError.PermissionDenied.Text, ReplyHeader.Read(header.Span).Error);
    }

    /// <summary>Bug: the reply repeated a megabyte outside of the budgets.</summary>
    [Fact]
    public async Task Reply_repeats_only_the_start_of_an_unknown_method()
    {
        var message = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(message);
        new CallHeader(1, new string('m', 10_000)).Write(ref writer);
        writer.WriteMapHeader(0);
        await _connection.WriteAsync(message.WrittenMemory, _stop.Token);

        var header = await new MessageReader(_connection).ReadAsync(CallLimits.HeaderBytesMax, _stop.Token);

        Assert.InRange(header.Length, 1, 1024);
    }

    /// <summary>Bug: a follower forwarded three times what it had counted.</summary>
    [Fact]
    public void Invalid_UTF8_grows_only_by_a_constant_when_decoded()
    {
        var service = new NodeService { Tags = [.. Enumerable.Repeat(new string('~', 4096), 50), "é\ufffd"] };
        var sent = WireRecords.Encode(new RegisterRequest { Service = service });
        sent.AsSpan().Replace((byte)'~', (byte)0xff);

        var decoded = CatalogMethods.Register.DecodeRequest(sent);

        Assert.Equal(sent.Length + 16_384, WireRecords.GetLength(decoded));
        Assert.Equal(
            [new string('\ufffd', 4096), new string('?', 4096), "é\ufffd"],
            decoded.Service!.Tags!.Distinct(StringComparer.Ordinal)
        );
    }

    private static IndexedDirEntries BuildList(int count) =>
        new()
        {
            Entries =
            [
                .. Enumerable
                    .Range(0, count)
                    .Select(static n => new DirEntry { Key = $"{n}", Value = new byte[10_000] }),
            ],
        };

    private async Task SendUnfinishedAsync(int length)
    {
        var message = new ArrayBufferWriter<byte>();
        var writer = new MsgPackWriter(message);
        new CallHeader(9, KvMethods.Get.Name).Write(ref writer);
        writer.WriteRaw(new byte[length]);
        await _connection.WriteAsync(message.WrittenMemory[..^1]);
    }

    async ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request is ProbeRequest probe)
        {
            return (TReply)(object)new ProbeReply { Padding = probe.Padding };
        }

        var requested = Assert.IsType<KeyRequest>(request);
        _traced.Add(Spans.Current is not null);
        if (requested.MinQueryIndex > 0)
        {
            // This registration is not disposed. The delay's callback runs first, and its continuation on another thread
            // could remove the registration before it has run.
            cancellationToken.Register(_cancelled.SetResult);
            _waiting.SetResult();
            await Task.Delay(Timeout.Infinite, cancellationToken);
        }

        return requested.Key.IsEmpty
            ? RpcError.PermissionDenied
            : (TReply)(object)new IndexedDirEntries { Entries = [new DirEntry { Key = requested.Key }] };
    }
}
