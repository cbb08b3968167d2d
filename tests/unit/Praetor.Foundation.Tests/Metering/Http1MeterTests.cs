using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Metering;

public sealed class Http1MeterTests : IDisposable
{
    private const string Head = "\r\nPUT / HTTP/1.1\r\nHost: a\r\n\r\n";

    private readonly MeteredConnection _connection = new();
    private readonly Http1Meter _meter;

    public Http1MeterTests() => _meter = new Http1Meter(_connection, _connection.Charge);

    [Fact]
    public async Task Unfinished_head_is_charged_once_for_each_byte_and_each_line()
    {
        await _connection.ReceiveAsync(_meter, new byte[100_000], isConsumed: false);
        var first = _connection.Charge.Bytes;
        await ReceiveAsync(string.Concat(Enumerable.Repeat("a\n", 1000)));

        Assert.InRange(first, 500_000, 600_000);
        Assert.Equal(first + (1000 * (12 + MemoryCosts.HttpHeader)), _connection.Charge.Bytes);
    }

    [Fact]
    public async Task Ordinary_heads_and_bodies_leave_no_charge_but_a_later_large_head_is_charged()
    {
        for (var n = 0; n < 100; n++)
        {
            var hasEnded = false;
            await ReceiveAsync(Head);
            _meter.BeginRequest(isChunked: false, () => hasEnded);
            await _connection.ReceiveAsync(_meter, new byte[50_000]);
            hasEnded = true;
        }

        Assert.Equal(0, _connection.Charge.Bytes);
        await _connection.ReceiveAsync(_meter, new byte[50_000]);
        Assert.InRange(_connection.Charge.Bytes, 250_000, 300_000);
    }

    [Fact]
    public async Task Body_that_arrives_with_its_head_is_charged_only_while_Kestrel_processes_it()
    {
        await _connection.SendAsync(Encoding.ASCII.GetBytes(Head + new string('\n', 50_000)));

        var buffer = (await _meter.ReadAsync()).Buffer;
        Assert.InRange(_connection.Charge.Bytes, 90_000, 100_000);

        _meter.AdvanceTo(buffer.GetPosition(Head.Length));
        Assert.Equal(0, _connection.Charge.Bytes);
    }

    /// <summary>Bug: a burst of heads was charged only after Kestrel had allocated them, and killed a gateway.</summary>
    [Fact]
    public async Task Kestrel_gets_neither_the_head_that_exceeds_the_budget_nor_any_later_byte()
    {
        _connection.Charge.Add(99 << 20);

        await Assert.ThrowsAsync<ConnectionClosedException>(() => ReceiveAsync(new string('a', 500_000)));
        await Assert.ThrowsAsync<ConnectionClosedException>(() => ReceiveAsync("a"));
    }

    /// <summary>Bug: 1 MB of trailers on each of 195 connections stopped a server.</summary>
    [Theory]
    [InlineData(4096, 1, false)]
    [InlineData(4096, 100_000, false)]
    [InlineData(4097, 1, true)]
    [InlineData(4097, 7, true)]
    [InlineData(4097, 100_000, true)]
    public async Task Trailers_are_limited_however_the_bytes_arrive(int length, int pieceLength, bool isRejected)
    {
        // The data looks like the last chunk with large trailers.
        var data = $"0\r\n{new string('a', 5000)}";
        var body =
            $"{data.Length:X};x=1\r\n{data}\r\n0a\r\n0123456789\r\n00\r\na:{new string('b', length - 4)}\r\n\r\n";
        var hasEnded = false;
        await ReceiveAsync(Head);
        _meter.BeginRequest(isChunked: true, () => hasEnded);

        var failure = await Record.ExceptionAsync(async () =>
        {
            foreach (var piece in body.Chunk(pieceLength))
            {
                await ReceiveAsync(new string(piece));
            }
        });
        hasEnded = true;
        var next = await Record.ExceptionAsync(() => ReceiveAsync(Head));

        Assert.Equal(isRejected ? typeof(TrailersTooLargeException) : null, failure?.GetType());
        Assert.Equal(failure?.GetType(), next?.GetType());
    }

    [Fact]
    [FuzzTarget(typeof(Http1Fields))]
    public void Trailers_of_a_broken_body_do_not_depend_on_how_it_is_split() =>
        DecoderFuzz.Run(
            ["3;x\r\nabc\r\n0\r\na: b\r\n\r\nGET"u8.ToArray(), "fffffffffffffffffff\r\n"u8.ToArray()],
            static body =>
            {
                var whole = new Http1Fields();
                var split = new Http1Fields();
                whole.BeginBody(isChunked: true);
                split.BeginBody(isChunked: true);
                Assert.Equal(whole.Read(new(body)), body.Chunk(3).Sum(it => split.Read(new(it))));
                Assert.Equal((whole.TrailerLength, whole.LineCount), (split.TrailerLength, split.LineCount));
                return whole.TrailerLength > 0;
            }
        );

    [Fact]
    public async Task Response_is_charged_until_the_client_has_read_it()
    {
        var writing = _meter.Output.WriteAsync(new byte[60_000]);
        Assert.Equal(120_000, _connection.Charge.Bytes);

        await _connection.DrainAsync();
        await writing;

        Assert.Equal(0, _connection.Charge.Bytes);
    }

    public void Dispose() => _connection.Dispose();

    private Task ReceiveAsync(string text) => _connection.ReceiveAsync(_meter, Encoding.ASCII.GetBytes(text));
}
