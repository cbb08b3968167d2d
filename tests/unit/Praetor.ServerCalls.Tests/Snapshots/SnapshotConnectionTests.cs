using Praetor.Foundation.Archives;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.ServerCalls.Tests.Snapshots;

/// <summary>The connection for snapshots, with the bytes that Consul 1.16.4 sent over one.</summary>
public sealed class SnapshotConnectionTests
{
    private static readonly byte[] Request = Convert.FromHexString(
        "84aa416c6c6f775374616c65c2aa4461746163656e746572a3646331a24f7000a5546f6b656eda0024"
            + "31313131313131312d323232322d333333332d343434342d353535353535353535353535"
    );

    private static readonly byte[] Reply = Convert.FromHexString(
        "88a74261636b656e6400b0436f6e73697374656e63794c6576656ca0a54572726f72a0a5496e646578cd012aab4b6e6f776e4c6561646572c3"
            + "ab4c617374436f6e7461637400ab4e6f744d6f646966696564c2b5526573756c747346696c7465726564427941434c73c2"
    );

    private static readonly SnapshotRequest Save = new()
    {
        Datacenter = "dc1",
        Token = "11111111-2222-3333-4444-555555555555",
    };

    [Fact]
    public async Task A_server_responds_with_its_reply_and_the_archive()
    {
        var connection = new ScriptedConnection(Request);
        var link = new ScriptedLink();
        await SnapshotConnection.ServeAsync(connection, link, TimeProvider.System, default);
        Assert.Equal(Save, link.Request);
        Assert.Equal([.. Reply, .. "archive"u8], connection.Sent);
    }

    /// <summary>
    /// Bug: the close_notify of a TLS client stayed unread, so closing the socket reset the connection and cut the
    /// archive off.
    /// </summary>
    [Fact]
    public async Task A_server_reads_the_end_of_the_request_before_it_closes_the_connection()
    {
        var connection = new ScriptedConnection([.. Request, 0]);
        await SnapshotConnection.ServeAsync(connection, new ScriptedLink(), TimeProvider.System, default);
        Assert.Equal(connection.Length, connection.Position);
    }

    [Fact]
    public async Task A_server_does_not_wait_forever_for_a_client_that_does_not_end_its_sending()
    {
        var (client, server) = DuplexStream.Connect();
        var clock = new TimerClock();
        await client.WriteAsync(Request);
        var serving = SnapshotConnection.ServeAsync(server, new ScriptedLink(), clock, default);
        clock.Advance(TimeSpan.FromSeconds(1));
        await serving.WaitAsync(TimeSpan.FromSeconds(30));
    }

    [Fact]
    public async Task Client_requests_and_receives_the_archive()
    {
        var sent = await ArchiveAsync();
        var connection = new ScriptedConnection([.. Reply, .. sent]);
        var result = await SnapshotConnection.SaveAsync(Channel(connection), Save, default);
        Assert.Equal(Request, connection.Sent);
        Assert.True(connection.HasEndedSending);
        await using var saved = result.Value;
        Assert.Equal((298UL, true), (saved.Reply.Index, saved.Reply.KnownLeader));
        var archive = new MemoryStream();
        await saved.WriteArchiveAsync(archive, default);
        Assert.Equal(sent, archive.ToArray());
    }

    /// <summary>
    /// Bug: when the leader ended while it sent, an agent passed half an archive on as a complete response.
    /// </summary>
    [Fact]
    public async Task An_archive_that_ends_too_early_is_a_broken_connection()
    {
        var sent = await ArchiveAsync();
        for (var length = 0; length < sent.Length; length++)
        {
            var connection = new ScriptedConnection([.. Reply, .. sent[..length]]);
            await using var saved = (await SnapshotConnection.SaveAsync(Channel(connection), Save, default)).Value;
            await Assert.ThrowsAsync<IOException>(() => saved.WriteArchiveAsync(Stream.Null, default));
        }
    }

    /// <summary>
    /// Bug: each caller that did not wait for the reply left a connection open, until the server rejected the agent.
    /// </summary>
    [Fact]
    public async Task The_connection_is_closed_when_the_caller_cancels()
    {
        var connection = new ScriptedConnection(Reply);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            SnapshotConnection.SaveAsync(Channel(connection), Save, new CancellationToken(canceled: true)).AsTask()
        );
        Assert.False(connection.CanRead);
    }

    [Fact]
    public async Task An_archive_to_restore_follows_the_request()
    {
        var restore = Save with { Op = SnapshotOp.Restore };
        var client = new ScriptedConnection(WireRecords.Encode(new SnapshotReply { Error = "No cluster leader" }));
        var error = await SnapshotConnection.RestoreAsync(
            Channel(client),
            restore,
            new MemoryStream("archive"u8.ToArray()),
            default
        );
        Assert.Equal(RpcError.NoLeader, error);

        var link = new ScriptedLink();
        await SnapshotConnection.ServeAsync(new ScriptedConnection(client.Sent), link, TimeProvider.System, default);
        Assert.Equal(restore, link.Request);
        Assert.Equal("archive"u8.ToArray(), link.Restored);
    }

    /// <summary>
    /// Bug: a server that rejects an archive closes the connection before it has read all of it, and the client agent
    /// responded with "Broken pipe" instead of the server's error.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_error_of_a_server_that_stops_reading_the_archive_is_passed_on(bool isWriteRejected)
    {
        const string Fault = "failed to decompress snapshot: gzip: invalid header";
        var client = new ScriptedConnection(WireRecords.Encode(new SnapshotReply { Error = Fault }))
        {
            WritesMax = isWriteRejected ? 1 : int.MaxValue,
        };
        var channel = new SnapshotChannel(client, static () => throw new IOException("Broken pipe"));
        var error = await SnapshotConnection.RestoreAsync(
            channel,
            Save with
            {
                Op = SnapshotOp.Restore,
            },
            new MemoryStream("archive"u8.ToArray()),
            default
        );
        Assert.Equal(Fault, error?.Text);
    }

    private static async Task<byte[]> ArchiveAsync()
    {
        var archive = new MemoryStream();
        await SnapshotArchive.WriteAsync("{}"u8.ToArray(), new MemoryStream(new byte[100]), 100, archive, default);
        return archive.ToArray();
    }

    private static SnapshotChannel Channel(ScriptedConnection connection) =>
        new(
            connection,
            () =>
            {
                connection.HasEndedSending = true;
                return ValueTask.CompletedTask;
            }
        );

    private sealed class ScriptedLink : ISnapshotLink
    {
        public SnapshotRequest? Request { get; private set; }

        public byte[]? Restored { get; private set; }

        public ValueTask<RpcResult<SavedSnapshot>> SaveAsync(
            SnapshotRequest request,
            CancellationToken cancellationToken
        )
        {
            Request = request;
            return ValueTask.FromResult(
                RpcResult.Success(
                    new SavedSnapshot(
                        new SnapshotReply { Index = 298, KnownLeader = true },
                        static (output, ending) => output.WriteAsync("archive"u8.ToArray(), ending).AsTask(),
                        Stream.Null
                    )
                )
            );
        }

        public async ValueTask<RpcError?> RestoreAsync(
            SnapshotRequest request,
            Stream archive,
            CancellationToken cancellationToken
        )
        {
            Request = request;
            var read = new MemoryStream();
            await archive.CopyToAsync(read, cancellationToken);
            Restored = read.ToArray();
            return null;
        }
    }

    /// <summary>Gives what the other side sent, and keeps what is sent to it.</summary>
    private sealed class ScriptedConnection(byte[] received) : MemoryStream(received, writable: false)
    {
        private readonly MemoryStream _sent = new();

        public byte[] Sent => _sent.ToArray();

        public bool HasEndedSending { get; set; }

        /// <summary>How many writes succeed before the connection breaks.</summary>
        public int WritesMax { get; set; } = int.MaxValue;

        public override bool CanWrite => true;

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (WritesMax-- == 0)
            {
                throw new IOException("Broken pipe");
            }

            return _sent.WriteAsync(buffer, cancellationToken);
        }
    }
}
