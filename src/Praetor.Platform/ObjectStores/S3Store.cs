using System.Net;
using Amazon;
using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.S3;
using Amazon.S3.Model;
using Praetor.Certificates.Connections;
using Praetor.Foundation;
using Praetor.Foundation.Backups;
using Praetor.Foundation.Storage;
using Praetor.Platform.AutoJoin;

namespace Praetor.Platform.ObjectStores;

/// <summary>
/// Keeps backups in a bucket of S3 or of a compatible store, with the AWS SDK over our connections. Each operation
/// creates a new client, because temporary credentials can expire between two backups.
/// </summary>
internal sealed class S3Store(BackupPlace place) : IBackupStore
{
    // A request carries at most one part, so this timeout requires 70 KB/s.
    private static readonly TimeSpan RequestTimeMax = TimeSpan.FromMinutes(2);

    private string Region =>
        place.Region.Length > 0
            ? place.Region
            : AwsProfiles.FindRegion(Environment.GetEnvironmentVariable) ?? "us-east-1";

    public Task<IReadOnlyList<StoredFile>> ListAsync(CancellationToken cancellationToken) =>
        WithClientAsync<IReadOnlyList<StoredFile>>(
            async s3 =>
            {
                var request = new ListObjectsV2Request
                {
                    BucketName = place.Bucket,
                    Prefix = place.GetKey(""),
                    Delimiter = "/",
                };
                var files = new List<StoredFile>();
                await foreach (
                    var file in s3.Paginators.ListObjectsV2(request).S3Objects.WithCancellation(cancellationToken)
                )
                {
                    files.Add(new StoredFile(file.Key[request.Prefix.Length..], file.Size ?? 0));
                }

                return files;
            },
            cancellationToken
        );

    public Task WriteAsync(
        string name,
        Func<Stream, CancellationToken, Task> write,
        CancellationToken cancellationToken
    ) =>
        WithClientAsync(
            async s3 =>
            {
                await new S3Upload(s3, place, place.GetKey(name)).RunAsync(write, cancellationToken);
                return name;
            },
            cancellationToken
        );

    public Task<T> ReadAsync<T>(string name, Func<Stream, Task<T>> read, CancellationToken cancellationToken) =>
        WithClientAsync(
            async s3 =>
            {
                using var response = await s3.GetObjectAsync(place.Bucket, place.GetKey(name), cancellationToken);
                return await read(response.ResponseStream);
            },
            cancellationToken
        );

    public Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        WithClientAsync(
            async s3 =>
            {
                try
                {
                    await s3.DeleteObjectAsync(place.Bucket, place.GetKey(name), cancellationToken);
                }
                catch (AmazonS3Exception missing) when (missing.ErrorCode == "NoSuchKey")
                {
                    // Unlike Amazon S3, Google Cloud Storage reports the deletion of a missing object as an error.
                }

                return name;
            },
            cancellationToken
        );

    /// <summary>The first page of uploads is enough: each backup removes those before it.</summary>
    public Task DeleteUnfinishedAsync(DateTimeOffset begunBefore, CancellationToken cancellationToken) =>
        WithClientAsync(
            async s3 =>
            {
                var prefix = place.GetKey("");
                var found = await s3.ListMultipartUploadsAsync(place.Bucket, prefix, cancellationToken);
                foreach (var upload in found.MultipartUploads ?? [])
                {
                    if (
                        upload.Key.StartsWith(prefix, StringComparison.Ordinal)
                        && BackupName.ParseAnyFileTime(upload.Key[prefix.Length..]) < begunBefore
                    )
                    {
                        await s3.AbortMultipartUploadAsync(
                            place.Bucket,
                            upload.Key,
                            upload.UploadId,
                            cancellationToken
                        );
                    }
                }

                return prefix;
            },
            cancellationToken
        );

    private async Task<T> WithClientAsync<T>(Func<IAmazonS3, Task<T>> work, CancellationToken cancellationToken)
    {
        using var handler = new OutgoingHttp(TlsClient.Default);
        var credentials = await CredentialsAsync(handler, cancellationToken);
        try
        {
            using var s3 = new AmazonS3Client(credentials, BuildConfig(handler));
            return await work(s3);
        }
        catch (AmazonServiceException rejection) when (rejection.StatusCode != default(HttpStatusCode))
        {
            throw new IOException(
                $"S3 responded with {(int)rejection.StatusCode} {rejection.ErrorCode}: {rejection.Message}{DescribeRegion(rejection)}",
                rejection
            );
        }
        catch (Exception failure) when (IsOfSdk(failure) && !cancellationToken.IsCancellationRequested)
        {
            var host = place.EndpointUrl()?.Authority ?? $"AWS in {Region}";
            throw new IOException($"S3 at {host}: {failure.GetBaseException().Message}", failure);
        }
    }

    /// <summary>S3 names the bucket's region in a header, which the SDK's message omits.</summary>
    private string DescribeRegion(AmazonServiceException rejection) =>
        rejection.InnerException is HttpErrorResponseException { Response: { } response }
        && response.GetHeaderValue("x-amz-bucket-region") is { Length: > 0 } actual
        && actual != Region
            ? $" The bucket is in the region {actual}, but the request was for {Region}. Set the region of the backups to {actual}."
            : "";

    /// <summary>
    /// The SDK has no common exception type, and a store can return anything. No such failure may crash a server.
    /// </summary>
    private static bool IsOfSdk(Exception failure) =>
        failure is not (IOException or SnapshotArchiveException or InvariantException);

    private async Task<AWSCredentials> CredentialsAsync(HttpMessageHandler handler, CancellationToken cancellationToken)
    {
        using var network = new HttpMessageInvoker(handler, disposeHandler: false);
        var search = new AwsCredentialSource(new AwsTokenService(network, Region), Environment.GetEnvironmentVariable);
        var keys =
            place.AccessKeyId.Length > 0
                ? new AwsCredentials(place.AccessKeyId, place.SecretAccessKey, "")
                : await search.FindAsync(cancellationToken);
        return keys.ForSdk();
    }

    private AmazonS3Config BuildConfig(HttpMessageHandler handler)
    {
        var config = new AmazonS3Config
        {
            RegionEndpoint = RegionEndpoint.GetBySystemName(Region),
            AuthenticationRegion = Region,
            ForcePathStyle = place.ForcesPathStyle,
            HttpClientFactory = new Connections(handler),
            MaxErrorRetry = 2,
            // Many compatible stores reject the SDK's checksums. Each part has a Content-MD5 header instead, and the
            // backup is read back.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
        };
        if (place.EndpointUrl() is { } endpoint)
        {
            config.ServiceURL = endpoint.AbsoluteUri;
        }

        return config;
    }

    private sealed class Connections(HttpMessageHandler handler) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) =>
            new(handler, disposeHandler: false) { Timeout = RequestTimeMax };

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        // Disposing it would cancel the body of a response that is still being read. It owns nothing.
        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }
}
