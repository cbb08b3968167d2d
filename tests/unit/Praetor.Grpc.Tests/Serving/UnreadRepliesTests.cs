using System.Text;
using Praetor.Foundation.Limits;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

/// <summary>Writes the frames of HTTP/2 (RFC 9113) itself, because no client library sets its window to zero.</summary>
public sealed class UnreadRepliesTests : IAsyncDisposable
{
    private const byte Data = 0;
    private const byte Headers = 1;
    private const byte Settings = 4;
    private const byte WindowUpdate = 8;
    private const byte EndStream = 1;
    private const byte EndHeaders = 4;

    private readonly EchoServer _server = new();
    private readonly Stream _connection;
    private byte _stream = 1;

    public UnreadRepliesTests() => _connection = _server.Connect();

    // Each waiting reply is in one block of 4 KiB, which is charged twice.
    private long OpenCount => _server.Queue.Connections.Held / (MemoryCosts.Http2Stream + 8192);

    /// <summary>
    /// Bug: calls whose replies waited for the window were not counted, and held 87 MiB for each connection.
    /// </summary>
    [Fact]
    public async Task Call_is_charged_to_its_connection_until_its_reply_is_sent()
    {
        await _connection.WriteAsync("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"u8.ToArray(), _server.Limit);
        await WriteAsync(Settings, 0, stream: 0, [0, 4, 0, 0, 0, 0]);
        for (var count = 0; count < 64; count++)
        {
            Assert.True(await CallAsync());
        }

        await _server.UntilAsync(() => OpenCount >= 64);

        for (byte stream = 1; stream < 32; stream += 2)
        {
            await WriteAsync(WindowUpdate, 0, stream, [0, 0, 1, 0]);
            Assert.Equal(EndStream | EndHeaders, await ReadNextHeadersFlagsAsync());
        }

        await _server.UntilAsync(() => OpenCount < 60);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _connection.DisposeAsync();
    }

    /// <summary>False if the call is rejected, which the server does by headers that end the stream.</summary>
    private async Task<bool> CallAsync()
    {
        // RFC 7541: POST and http from the static table, then two literals.
        byte[] headers =
        [
            0x83,
            0x86,
            .. Literal(":path", "/test.Echo/Once"),
            .. Literal("content-type", "application/grpc"),
        ];
        await WriteAsync(Headers, EndHeaders, _stream, headers);
        await WriteAsync(Data, EndStream, _stream, EchoServer.Prefix(0));
        _stream += 2;
        return await ReadNextHeadersFlagsAsync() == EndHeaders;
    }

    private static byte[] Literal(string name, string value) =>
        Encoding.ASCII.GetBytes($"\0{(char)name.Length}{name}{(char)value.Length}{value}");

    private ValueTask WriteAsync(byte type, byte flags, byte stream, byte[] payload) =>
        _connection.WriteAsync(
            (byte[])[0, 0, (byte)payload.Length, type, flags, 0, 0, 0, stream, .. payload],
            _server.Limit
        );

    private async Task<int> ReadNextHeadersFlagsAsync()
    {
        var head = new byte[9];
        do
        {
            await _connection.ReadExactlyAsync(head, _server.Limit);
            await _connection.ReadExactlyAsync(new byte[(head[1] << 8) | head[2]], _server.Limit);
        } while (head[3] != Headers);

        return head[4];
    }
}
