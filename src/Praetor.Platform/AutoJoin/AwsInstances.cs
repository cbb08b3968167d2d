using Amazon;
using Amazon.EC2;
using Amazon.EC2.Model;

namespace Praetor.Platform.AutoJoin;

/// <summary>Running EC2 instances with a tag: <c>provider=aws tag_key=... tag_value=...</c>.</summary>
internal sealed class AwsInstances(AutoJoinSeams seams) : IJoinProvider
{
    public string? Validate(JoinQuery query) =>
        query.Value("service") is { Length: > 0 } service and not "ec2"
            ? $"discover-aws: this version does not support service={service}"
            : null;

    public async Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken)
    {
        var addressOf = CreateAddressReader(query.Value("addr_type"));
        var region =
            query.Value("region") is { Length: > 0 } given ? given
            : seams.Environment("AWS_REGION") is { Length: > 0 } set ? set
            : await new AwsMetadata(seams.Network, seams.Environment).ReadRegionAsync(cancellationToken);
        var source = new AwsCredentialSource(new AwsTokenService(seams.Network, region), seams.Environment);
        var credentials = query.Value("access_key_id") is { Length: > 0 } id
            ? new AwsCredentials(id, query.Required("secret_access_key"), query.Value("session_token"))
            : await source.FindAsync(cancellationToken);
        try
        {
            using var ec2 = new AmazonEC2Client(credentials.ForSdk(), BuildConfig(region, query.Value("endpoint")));
            return await ListAsync(ec2, query, addressOf, cancellationToken);
        }
        catch (Exception failure) when (failure is not (OperationCanceledException or AutoJoinException))
        {
            // The SDK has no common type for its failures, and none of them may crash the agent.
            throw new AutoJoinException(
                $"discover-aws: {CloudApi.Beginning(AwsCredentialSource.DescribeReason(failure, "EC2"))}"
            );
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AutoJoinException($"discover-aws: no response within {CloudApi.ResponseTimeMax.TotalSeconds} s");
        }
    }

    private static async Task<List<string>> ListAsync(
        AmazonEC2Client ec2,
        JoinQuery query,
        Func<Instance, string?> addressOf,
        CancellationToken cancellationToken
    )
    {
        var request = new DescribeInstancesRequest
        {
            Filters =
            [
                new("tag:" + query.Required("tag_key"), [query.Required("tag_value")]),
                new("instance-state-name", ["running"]),
            ],
        };
        var found = new List<string>();
        var pages = new PageLimit();
        do
        {
            pages.Next();
            using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            slow.CancelAfter(CloudApi.ResponseTimeMax);
            var page = await ec2.DescribeInstancesAsync(request, slow.Token);
            found.AddRange(
                from reservation in page.Reservations ?? []
                from instance in reservation.Instances ?? []
                let address = addressOf(instance)
                where !string.IsNullOrEmpty(address)
                select address
            );
            request.NextToken = page.NextToken;
        } while (!string.IsNullOrEmpty(request.NextToken));

        return found;
    }

    private AmazonEC2Config BuildConfig(string region, string host)
    {
        var config = new AmazonEC2Config
        {
            RegionEndpoint = RegionEndpoint.GetBySystemName(region),
            AuthenticationRegion = region,
            HttpClientFactory = new AwsConnections(seams.Network, CloudApi.ResponseBytesMax),
            // retry_join repeats the whole search.
            MaxErrorRetry = 0,
        };
        if (host.Length > 0)
        {
            config.ServiceURL = host.Contains("://", StringComparison.Ordinal) ? host : $"https://{host}";
        }

        return config;
    }

    private static Func<Instance, string?> CreateAddressReader(string type) =>
        type switch
        {
            "public_v4" => static instance => instance.PublicIpAddress,
            "public_v6" => static instance =>
                instance
                    .NetworkInterfaces?.SelectMany(static it => it.Ipv6Addresses ?? [])
                    .FirstOrDefault()
                    ?.Ipv6Address,
            // As in Consul, an unknown type means private_v4.
            _ => static instance => instance.PrivateIpAddress,
        };
}
