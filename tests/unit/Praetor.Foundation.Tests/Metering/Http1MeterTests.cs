using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Metering;
using Xunit;

namespace Praetor.Foundation.Tests.Metering;

public sealed class Http1MeterTests : IDisposable
{
    private readonly MeteredConnection _connection = new();
    private readonly Http1Meter _meter;

    public Http1MeterTests() => _meter = new Http1Meter(_connection, _connection.Charge);

    [Fact]
    public async Task Unfinished_head_is_charged_once_for_each_byte_and_each_line()
    {
        await _connection.ReceiveAsync(_meter, new byte[100_000], isConsumed: false);
        var first = _connection.Charge.Bytes;
        await _connection.ReceiveAsync(_meter, Encoding.ASCII.GetBytes(new string('\n', 1000)));

        Assert.InRange(first, 500_000, 600_000);
        Assert.Equal(first + (1000 * (6 + MemoryCosts.HttpHeader)), _connection.Charge.Bytes);
    }

    [Fact]
    public async Task Ordinary_heads_and_bodies_cost_nothing_but_a_later_large_head_is_charged()
    {
        for (var n = 0; n < 100; n++)
        {
            var hasEnded = false;
            await _connection.ReceiveAsync(_meter, new byte[500]);
            _meter.BeginRequest(() => hasEnded);
            await _connection.ReceiveAsync(_meter, new byte[50_000]);
            hasEnded = true;
        }

        Assert.Equal(0, _connection.Charge.Bytes);
        await _connection.ReceiveAsync(_meter, new byte[50_000]);
        Assert.InRange(_connection.Charge.Bytes, 250_000, 300_000);
    }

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
}
