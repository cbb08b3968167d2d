using Praetor.Grpc.Serving;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

public sealed class BackPressureStreamTests
{
    /// <summary>Bug: 100 KB of calls whose responses were never read held 280 MiB, for each connection.</summary>
    [Fact]
    public async Task Nothing_is_read_while_a_write_is_blocked()
    {
        var client = new SlowClient();
        await using var stream = new BackPressureStream(client);
        var (buffer, token) = (new byte[4096], TestContext.Current.CancellationToken);
        Assert.Equal(1024, await stream.ReadAsync(buffer, token));

        var write = stream.WriteAsync(new byte[1], token);
        using var givesUp = new CancellationTokenSource();
        var read = stream.ReadAsync(buffer, givesUp.Token);
        await givesUp.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(read.AsTask);
        Assert.Equal(1024, client.Position);

        client.Taken.SetResult();
        await write;
        Assert.Equal(1024, await stream.ReadAsync(buffer, token));
    }

    /// <summary>Has sent much, and a read of it is never cancelled.</summary>
    private sealed class SlowClient() : MemoryStream(new byte[100_000])
    {
        public TaskCompletionSource Taken { get; } = new();

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            base.ReadAsync(buffer, CancellationToken.None);

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => new(Taken.Task);
    }
}
