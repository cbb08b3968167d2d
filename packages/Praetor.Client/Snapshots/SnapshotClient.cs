using System.Net;

namespace Praetor.Client;

internal sealed partial class SnapshotClient
{
    // A server needs minutes to write or to load a state of several gigabytes.
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(15);

    public Task<ulong> SaveAsync(Stream destination, QueryOptions? options, CancellationToken cancellationToken) =>
        transport.DownloadAsync(
            new ApiRequest(HttpMethod.Get, "snapshot", options) { DefaultTimeout = DefaultTimeout },
            destination,
            cancellationToken
        );

    public Task RestoreAsync(Stream source, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "snapshot", options)
            {
                DefaultTimeout = DefaultTimeout,
                Upload = () => new BorrowedContent(source),
            },
            cancellationToken
        );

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
