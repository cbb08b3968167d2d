using System.Net;

namespace Praetor.Client;

public partial class SnapshotClient
{
    // A server needs minutes to write or to load a state of several gigabytes.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(15);

    /// <summary>
    /// Writes the whole state of the datacenter to a stream, and returns the Raft index of that state. The snapshot
    /// contains secrets such as ACL tokens. <c>GET /v1/snapshot</c>.
    /// </summary>
    /// <param name="destination">The stream, which stays open. If the call fails, discard what was written.</param>
    /// <param name="options">The timeout limits each wait for data. Its default is 15 minutes for this call.</param>
    public virtual async Task<SaveSnapshotResult> SaveAsync(
        Stream destination,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(destination);
        var request = new ApiRequest(HttpMethod.Get, "snapshot", OptionRules.SnapshotsSave.Check(options))
        {
            DefaultTimeout = DefaultTimeout,
        };
        var index = await Transport.DownloadAsync(request, destination, cancellationToken).ConfigureAwait(false);
        return new() { Index = index };
    }

    /// <summary>
    /// Replaces the whole state of the datacenter, including its ACL tokens, with a snapshot. All changes since the
    /// snapshot was taken are lost. <c>PUT /v1/snapshot</c>.
    /// </summary>
    /// <param name="source">The stream, which is read once from its current position and stays open.</param>
    /// <param name="options">The timeout limits the whole call. Its default is 15 minutes for this call.</param>
    public virtual Task<WriteResult> RestoreAsync(
        Stream source,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(source);
        return Transport.WriteAsync(
            new ApiRequest(HttpMethod.Put, "snapshot", OptionRules.SnapshotsRestore.Check(options))
            {
                DefaultTimeout = DefaultTimeout,
                Upload = () => new BorrowedContent(source),
            },
            cancellationToken
        );
    }

    /// <summary>
    /// Unlike <see cref="StreamContent"/>, it leaves the stream open for the next agent and for the caller.
    /// </summary>
    private sealed class BorrowedContent(Stream source) : HttpContent
    {
        protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
            source.CopyToAsync(stream);

        protected override Task SerializeToStreamAsync(
            Stream stream,
            TransportContext? context,
            CancellationToken cancellationToken
        ) => source.CopyToAsync(stream, cancellationToken);

        protected override bool TryComputeLength(out long length)
        {
            length = source.CanSeek ? source.Length - source.Position : 0;
            return source.CanSeek;
        }
    }
}
