using System.Net.Sockets;
using System.Text;
using Praetor.Http.Routing;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class SocketOutputTests
{
    private const string Request = "GET /large HTTP/1.1\r\nHost: a\r\n";

    // More than the kernel's buffers hold.
    private static readonly string Large = string.Join(',', Enumerable.Range(0, 2_000_000));

    private readonly TaskCompletionSource _waits = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task Answers_that_wait_for_their_client_arrive_whole_before_the_connection_closes()
    {
        await using var server = await StartAsync();
        using var client = await SendAsync(server, $"{Request}\r\n{Request}Connection: close\r\n\r\n");
        using var reader = new StreamReader(client.GetStream());

        var responses = (await reader.ReadToEndAsync()).Split("HTTP/1.1 200 OK")[1..];

        Assert.Equal([Large, Large], responses.Select(static response => response.Split("\r\n\r\n")[1]));
    }

    [Fact]
    public async Task Answer_ends_when_its_client_resets_the_connection()
    {
        await using var server = await StartAsync();
        using var client = await SendAsync(server, $"{Request}\r\n");

        client.Client.Close(timeout: 0);

        await _ended.Task;
        Assert.Equal(Large, await server.Client.GetStringAsync(new Uri("/large", UriKind.Relative)));
    }

    private Task<RunningServer> StartAsync() =>
        RunningServer.StartAsync([
            new Route(
                "/large",
                ["GET"],
                async exchange =>
                {
                    var responding = exchange.RespondWithTextAsync(200, Large).AsTask();
                    _waits.TrySetResult();
                    await Task.WhenAny(responding);
                    _ended.TrySetResult();
                    await responding;
                }
            ),
        ]);

    /// <summary>Returns when the server waits for the client to read.</summary>
    private async Task<TcpClient> SendAsync(RunningServer server, string requests)
    {
        var client = new TcpClient();
        await client.ConnectAsync(server.Address);
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(requests));
        await _waits.Task;
        return client;
    }
}
