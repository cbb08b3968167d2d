using System.Security.Cryptography;
using System.Text.Json;
using Praetor.Foundation.Network;
using Praetor.Platform.AutoJoin;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>What each provider makes of responses in the form that its API documents.</summary>
public sealed class JoinProvidersTests : IDisposable
{
    private const string Compute = "https://compute.googleapis.com/compute/v1/projects/p1/aggregated/instances";
    private const string Interfaces =
        "https://management.azure.com/subscriptions/s1/providers/Microsoft.Network/networkInterfaces";

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-join-");

    [Fact]
    public async Task Aws_gives_one_address_of_each_instance_on_all_pages()
    {
        static string Page(string next, params string[] addresses) =>
            $"""
                <?xml version="1.0" encoding="UTF-8"?>
                <DescribeInstancesResponse xmlns="http://ec2.amazonaws.com/doc/2016-11-15/"><reservationSet>{string.Concat(
                    addresses.Select(address =>
                        $"<item><instancesSet><item><instanceId>i-{address}</instanceId><privateIpAddress>{address}</privateIpAddress><tagSet/>"
                        + $"<networkInterfaceSet><item><privateIpAddress>{address}</privateIpAddress></item></networkInterfaceSet></item></instancesSet></item>"
                    )
                )}</reservationSet>{next}</DescribeInstancesResponse>
                """.Trim();
        const string Url = "https://ec2.eu-west-1.amazonaws.com/ Action=DescribeInstances";
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                [Url] = Page("<nextToken>t2</nextToken>", "10.0.0.1", "10.0.0.2"),
                [
                    Url
                        + "&Filter.1.Name=tag%3Arole&Filter.1.Value.1=a%20b&Filter.2.Name=instance-state-name&Filter.2.Value.1=running&NextToken=t2"
                ] = Page("", "10.0.0.3"),
            }
        );

        var found = await FindAsync(
            cloud,
            "provider=aws region=eu-west-1 tag_key=role tag_value=\"a b\" access_key_id=AK secret_access_key=SK"
        );

        Assert.Equal(["10.0.0.1", "10.0.0.2", "10.0.0.3"], found);
        Assert.Matches(
            @"^AWS4-HMAC-SHA256 Credential=AK/\d{8}/eu-west-1/ec2/aws4_request, SignedHeaders=\S*host;\S*x-amz-date\S*, Signature=",
            cloud.Authorizations[0]
        );
    }

    [Theory]
    [InlineData("public_v4", "203.0.113.1")]
    [InlineData("public_v6", "2001:db8::1")]
    public async Task Aws_at_another_endpoint_skips_instances_without_the_kind_of_address(string type, string address)
    {
        const string Page = """
            <DescribeInstancesResponse><reservationSet><item><instancesSet>
            <item><privateIpAddress>10.0.0.1</privateIpAddress></item>
            <item><ipAddress>203.0.113.1</ipAddress><networkInterfaceSet><item><status>in-use</status></item><item><ipv6AddressesSet>
            <item><ipv6Address>2001:db8::1</ipv6Address></item><item><ipv6Address>2001:db8::2</ipv6Address></item>
            </ipv6AddressesSet></item></networkInterfaceSet></item>
            </instancesSet></item></reservationSet></DescribeInstancesResponse>
            """;
        using var cloud = new RecordedCloud(new Dictionary<string, string> { ["https://ec2.test/"] = Page });

        var found = await FindAsync(
            cloud,
            $"provider=aws region=eu-west-1 endpoint=ec2.test addr_type={type} tag_key=a tag_value=b access_key_id=AK secret_access_key=SK"
        );

        Assert.Equal([address], found);
        Assert.Contains("/eu-west-1/ec2/", cloud.Authorizations[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://other/", "", "discover-aws: ")]
    [InlineData("https://ec2.", "<R><reservationSet><item>", "discover-aws: ")]
    [InlineData(
        "https://ec2.",
        "<R><nextToken>again</nextToken></R>",
        "discover: the response has more than 100 pages"
    )]
    public async Task Aws_response_that_is_an_error_or_broken_or_endless_fails_the_search(
        string url,
        string response,
        string start
    )
    {
        using var cloud = new RecordedCloud(new Dictionary<string, string> { [url] = response });

        var rejected = await Assert.ThrowsAsync<AutoJoinException>(() =>
            FindAsync(
                cloud,
                "provider=aws region=eu-west-1 tag_key=a tag_value=b access_key_id=AK secret_access_key=SK"
            )
        );

        Assert.StartsWith(start, rejected.Message, StringComparison.Ordinal);
    }

    /// <summary>The vector get-vanilla of AWS's signature test suite.</summary>
    [Fact]
    public void Aws_requests_are_signed_as_documented()
    {
        var credentials = new AwsCredentials("AKIDEXAMPLE", "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY", "");
        var headers = new AwsSignature(credentials, "us-east-1", "service").BuildHeaders(
            new WebCall(new Uri("https://example.amazonaws.com/")),
            new DateTimeOffset(2015, 8, 30, 12, 36, 0, TimeSpan.Zero)
        );

        Assert.EndsWith(
            "Signature=5fa00fa31553b73ebf1942676e86291e8372ff2a2260956d9b8aae1d763fbf31",
            headers.ToDictionary()["Authorization"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Azure_gives_interfaces_with_the_tag_on_all_pages()
    {
        static string Page(string next, string tag, string address) =>
            $$$"""{"value":[{"tags":{"role":"{{{tag}}}"},"properties":{"ipConfigurations":[{"properties":{"privateIPAddress":"{{{address}}}"}}]}},{"properties":{}}]{{{next}}}}""";
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                ["https://login.microsoftonline.com/t1/oauth2/v2.0/token"] =
                    """{"access_token":"T","token_type":"Bearer","expires_in":3600}""",
                [Interfaces] = Page($",\"nextLink\":\"{Interfaces}/2\"", "server", "10.0.0.1"),
                [Interfaces + "/2"] = Page("", "client", "10.0.0.2"),
            }
        );

        var found = await FindAsync(
            cloud,
            "provider=azure subscription_id=s1 tenant_id=t1 client_id=c1 secret_access_key=hush tag_name=role tag_value=server"
        );

        Assert.Equal(["10.0.0.1"], found);
        Assert.Contains("client_secret=hush", cloud.Bodies[0], StringComparison.Ordinal);
        Assert.Equal("Bearer T", cloud.Authorizations[1]);
    }

    [Fact]
    public async Task Azure_uses_the_identity_of_the_machine_without_a_secret()
    {
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                ["http://169.254.169.254/metadata/identity/oauth2/token"] =
                    """{"access_token":"M","token_type":"Bearer","expires_on":"4102444800"}""",
                [Interfaces] = "{}",
            }
        );

        await FindAsync(cloud, "provider=azure subscription_id=s1 tag_name=role tag_value=server");

        Assert.Equal("Bearer M", cloud.Authorizations[^1]);
    }

    [Theory]
    [InlineData("t2", "nothing like JSON")]
    [InlineData("t3", "{}")]
    [InlineData("no/tenant", "{}")]
    public async Task Azure_search_without_a_token_fails_and_does_not_quote_the_secret(string tenant, string response)
    {
        using var cloud = new RecordedCloud(new Dictionary<string, string> { ["https://login."] = response });

        var rejected = await Assert.ThrowsAsync<AutoJoinException>(() =>
            FindAsync(
                cloud,
                $"provider=azure subscription_id=s1 tenant_id={tenant} client_id=c1 secret_access_key=hush tag_name=a tag_value=b"
            )
        );

        Assert.StartsWith("discover-azure: ", rejected.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Google_gives_instances_with_the_tag_in_matching_zones()
    {
        static string Zone(string name, string tag, string address) =>
            $$"""
                "zones/{{name}}":{"instances":[{"tags":{"items":["{{tag}}"]},"networkInterfaces":[{"networkIP":"{{address}}"}]}]}
                """;
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                ["https://oauth2.example/token"] = """{"access_token":"T"}""",
                [Compute] =
                    $"{{\"items\":{{{Zone("eu-a", "consul", "10.0.0.1")},{Zone("eu-b", "web", "10.0.0.2")},{Zone("us-a", "consul", "10.0.0.3")},\"zones/x\":{{}}}}}}",
            }
        );
        using var key = RSA.Create(2048);
        var file = Path.Combine(_directory.FullName, "account.json");
        await File.WriteAllTextAsync(
            file,
            $$"""{"client_email":"a@p1","token_uri":"https://oauth2.example/token","private_key":"{{JsonEncodedText.Encode(key.ExportPkcs8PrivateKeyPem())}}"}"""
        );

        var found = await FindAsync(
            cloud,
            $"provider=gce project_name=p1 tag_value=consul zone_pattern=eu-.* credentials_file={file}"
        );

        Assert.Equal(["10.0.0.1"], found);
        Assert.Equal("Bearer T", cloud.Authorizations[1]);
    }

    [Theory]
    [InlineData("", "10.1.0.1|10.1.0.2:9301")]
    [InlineData("host_network=true", "10.9.0.1|10.9.0.1:19301")]
    public async Task Kubernetes_gives_running_pods(string option, string addresses)
    {
        const string Pods = """
            {"items":[
              {"metadata":{},"status":{"phase":"Running","podIP":"10.1.0.1","hostIP":"10.9.0.1"}},
              {"metadata":{"annotations":{"consul.hashicorp.com/auto-join-port":"serf"}},
               "spec":{"containers":[{},{"ports":[{"name":"serf","containerPort":9301,"hostPort":19301}]}]},
               "status":{"phase":"Running","podIP":"10.1.0.2","hostIP":"10.9.0.1"}},
              {"metadata":{},"status":{"phase":"Pending"}}]}
            """;
        using var cloud = new RecordedCloud(
            new Dictionary<string, string>
            {
                ["https://api:6443/api/v1/namespaces/mesh/pods?labelSelector=app%3Dconsul"] = Pods,
            }
        );
        var file = Path.Combine(_directory.FullName, "config.json");
        await File.WriteAllTextAsync(
            file,
            """
            {"current-context":"c","contexts":[{"name":"c","context":{"cluster":"k","user":"u"}}],
             "clusters":[{"name":"k","cluster":{"server":"https://api:6443"}}],"users":[{"name":"u","user":{"token":"T"}}]}
            """
        );

        var found = await FindAsync(
            cloud,
            $"provider=k8s namespace=mesh label_selector=\"app=consul\" kubeconfig={file} {option}"
        );

        Assert.Equal(addresses.Split('|'), found);
        Assert.Equal("Bearer T", cloud.Authorizations[0]);
    }

    /// <summary>Bug: Praetor ignored these sources of Consul, and searched all Kubernetes namespaces.</summary>
    [Theory]
    [InlineData("provider=azure tag_name=a tag_value=b", "https://login.microsoftonline.com/t1/")]
    [InlineData("provider=gce project_name=p tag_value=x", "https://oauth2.example/token")]
    [InlineData("provider=k8s host_network=1", "https://api:6443/api/v1/namespaces/default/pods?")]
    public async Task Credentials_come_from_the_environment_if_the_entry_has_none(string entry, string request)
    {
        using var key = RSA.Create(2048);
        var variables = new Dictionary<string, string>
        {
            ["ARM_SUBSCRIPTION_ID"] = "s1",
            ["ARM_TENANT_ID"] = "t1",
            ["ARM_CLIENT_ID"] = "c1",
            ["ARM_CLIENT_SECRET"] = "hush",
            ["GOOGLE_APPLICATION_CREDENTIALS"] = Path.Combine(_directory.FullName, "account.json"),
            ["HOME"] = _directory.FullName,
        };
        await File.WriteAllTextAsync(
            variables["GOOGLE_APPLICATION_CREDENTIALS"],
            $$"""{"token_uri":"https://oauth2.example/token","private_key":"{{JsonEncodedText.Encode(key.ExportPkcs8PrivateKeyPem())}}"}"""
        );
        await File.WriteAllTextAsync(
            Path.Combine(_directory.CreateSubdirectory(".kube").FullName, "config"),
            """
            {"current-context":"c","contexts":[{"name":"c","context":{"cluster":"k"}}],
             "clusters":[{"name":"k","cluster":{"server":"https://api:6443"}}]}
            """
        );
        using var cloud = new RecordedCloud(new Dictionary<string, string>());
        using var network = new HttpMessageInvoker(cloud, disposeHandler: false);
        var providers = new JoinProviders(new(network, _ => network, variables.GetValueOrDefault, new StoppedClock()));

        await Assert.ThrowsAsync<AutoJoinException>(() => providers.FindAsync(entry, CancellationToken.None));

        Assert.Contains(cloud.Requests, it => it.StartsWith(request, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("provider=vsphere", "discover: unknown provider vsphere; this version knows aws, azure, gce, k8s")]
    [InlineData("provider=aws provider=gce", "discover: duplicate key: provider")]
    [InlineData("provider=aws tag", "discover: invalid format: no key=value at character 14")]
    [InlineData("provider=aws tag_key=\"a", "discover: invalid format: a quote is not closed")]
    [InlineData("provider=gce", "discover-gce: tag_value is missing")]
    [InlineData(
        "provider=gce tag_value=x project_name=p",
        "http://metadata.google.internal/computeMetadata/v1/instance/service-accounts/default/token responded with 404: nothing there"
    )]
    public async Task Unusable_provider_entry_is_rejected_with_its_reason(string entry, string message)
    {
        using var cloud = new RecordedCloud(new Dictionary<string, string>());

        var rejected = await Assert.ThrowsAsync<AutoJoinException>(() => FindAsync(cloud, entry));

        Assert.Equal(message, rejected.Message);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    internal static async Task<IReadOnlyList<string>> FindAsync(
        RecordedCloud cloud,
        string entry,
        params (string, IJoinProvider)[] others
    )
    {
        using var network = new HttpMessageInvoker(cloud, disposeHandler: false);
        var seams = new AutoJoinSeams(
            network,
            _ => new HttpMessageInvoker(cloud, disposeHandler: false),
            static _ => null,
            new StoppedClock()
        );
        return await new JoinProviders(seams, others).FindAsync(entry, TestContext.Current.CancellationToken);
    }

    private sealed class StoppedClock : TimeProvider
    {
        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch;
    }
}
