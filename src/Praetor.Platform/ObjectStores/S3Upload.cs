using System.IO.Pipelines;
using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;
using Praetor.Foundation.Backups;

namespace Praetor.Platform.ObjectStores;

/// <summary>
/// Streams one object of unknown length to S3, a part at a time:
/// https://docs.aws.amazon.com/AmazonS3/latest/userguide/mpuoverview.html. The object appears only when the last part
/// is stored. Failures are the SDK's exceptions, or the writer's.
/// </summary>
internal sealed class S3Upload(IAmazonS3 s3, BackupPlace place, string key)
{
    // S3 allows 10,000 parts, so an archive can have 80 GB. An upload keeps only one part in memory.
    private const int PartBytes = 8 * 1024 * 1024;

    // The timeout for removing the parts of a failed upload. The removal runs even after the leader's term has ended.
    private static readonly TimeSpan AbortTimeMax = TimeSpan.FromSeconds(2);

    public async Task RunAsync(Func<Stream, CancellationToken, Task> write, CancellationToken cancellationToken)
    {
        // Start the upload before requesting the archive, so that an unavailable store does not cost the leader a
        // snapshot.
        var upload = await s3.InitiateMultipartUploadAsync(
            new InitiateMultipartUploadRequest
            {
                BucketName = place.Bucket,
                Key = key,
                ServerSideEncryptionMethod =
                    place.KmsKey.Length > 0 ? ServerSideEncryptionMethod.AWSKMS
                    : place.IsEncrypted ? ServerSideEncryptionMethod.AES256
                    : null,
                ServerSideEncryptionKeyManagementServiceKeyId = place.KmsKey.Length > 0 ? place.KmsKey : null,
            },
            cancellationToken
        );
        try
        {
            var parts = await SendAllAsync(upload.UploadId, write, cancellationToken);
            await s3.CompleteMultipartUploadAsync(
                new()
                {
                    BucketName = place.Bucket,
                    Key = key,
                    UploadId = upload.UploadId,
                    PartETags = parts,
                },
                cancellationToken
            );
        }
        catch
        {
            // If this fails too, the next backup removes the parts. The first failure is the one to report.
            using var late = new CancellationTokenSource(AbortTimeMax);
            Task abort = s3.AbortMultipartUploadAsync(place.Bucket, key, upload.UploadId, late.Token);
            await abort.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>
    /// Uploads the output of <c>write</c> through a pipe. If <c>write</c> fails, the upload throws its exception. If
    /// the upload fails, <c>write</c> is cancelled.
    /// </summary>
    private async Task<List<PartETag>> SendAllAsync(
        string upload,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    )
    {
        var pipe = new Pipe();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var writing = FillAsync(pipe.Writer, write, over.Token);
        try
        {
            return await SendPartsAsync(upload, pipe.Reader.AsStream(), cancellationToken);
        }
        finally
        {
            over.Cancel();
            await pipe.Reader.CompleteAsync();
            await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task FillAsync(
        PipeWriter pipe,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // The writer may block in a write until the reader has begun.
            await Task.Yield();
            await write(pipe.AsStream(leaveOpen: true), cancellationToken);
            await pipe.CompleteAsync();
        }
        catch (Exception failure)
        {
            // The reader throws it.
            await pipe.CompleteAsync(failure);
        }
    }

    private async Task<List<PartETag>> SendPartsAsync(
        string upload,
        Stream content,
        CancellationToken cancellationToken
    )
    {
        var parts = new List<PartETag>();
        var buffer = new byte[PartBytes];
        while (
            await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken)
                is > 0
                    and var length
        )
        {
            var stored = await s3.UploadPartAsync(
                new UploadPartRequest
                {
                    BucketName = place.Bucket,
                    Key = key,
                    UploadId = upload,
                    PartNumber = parts.Count + 1,
                    InputStream = new MemoryStream(buffer, 0, length),
                    // A bucket with Object Lock requires a checksum, and every compatible store accepts this one.
                    MD5Digest = Convert.ToBase64String(
                        CryptographicOperations.HashData(HashAlgorithmName.MD5, buffer.AsSpan(0, length))
                    ),
                    // Not every compatible store reads chunks with signatures.
                    UseChunkEncoding = false,
                },
                cancellationToken
            );
            parts.Add(new PartETag(parts.Count + 1, stored.ETag));
        }

        return parts;
    }
}
