using System.Net;
using Praetor.Platform.AutoJoin;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>
/// Bug: cloud auto-join did not find credentials and instances that Consul finds. No request leaves the process.
/// </summary>
public sealed class CloudCredentialTests : IDisposable
{
    private const string Metadata = "http://metadata.test/latest/";
    private const string Aws = "provider=aws endpoint=http://ec2.test tag_key=a tag_value=b";
    private const string Azure = "provider=azure endpoint=arm.test tag_name=a tag_value=b";
    private const string Token =
        """{"access_token":"T","token_type":"Bearer","expires_in":3600,"expires_on":"4102444800"}""";

    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("praetor-cloud-");
    private readonly Dictionary<string, string> _environment = new()
    {
        ["AWS_EC2_METADATA_SERVICE_ENDPOINT"] = "http://metadata.test/",
        ["AZURE_AUTHORITY_HOST"] = "https://login.test",
        ["AZURE_SUBSCRIPTION_ID"] = "s1",
        ["GCE_METADATA_HOST"] = "metadata.test",
    };
    private readonly Dictionary<string, string> _responses = new()
    {
        [Metadata + "meta-data/placement/region"] = "eu-north-1",
        [Metadata + "meta-data/iam/security-credentials/"] = "agent\n",
        [Metadata + "meta-data/iam/security-credentials/agent"] =
            """{"AccessKeyId":"INSTANCE","SecretAccessKey":"s","Token":"t"}""",
        ["http://ec2.test/"] =
            "<R><reservationSet><item><instancesSet><item><privateIpAddress>10.0.0.1</privateIpAddress></item></instancesSet></item></reservationSet></R>",
        ["https://login.test/t1/oauth2/v2.0/token"] = Token,
        ["https://arm.test/subscriptions/s1/"] = "{}",
        ["http://metadata.test/computeMetadata/v1/instance/service-accounts/default/token"] = Token,
        ["http://gce.test/compute/v1/projects/p/"] = """
            {"items":{
              "zones/eu-a":{"instances":[
                {"tags":{"items":["consul"]},"labels":{"role":"server"},"networkInterfaces":[{"networkIP":"10.0.0.1"}]},
                {"labels":{"role":"server"},"networkInterfaces":[{"networkIP":"10.0.0.2"}]}]},
              "zones/eu-a2":{"instances":[{"tags":{"items":["consul"]},"networkInterfaces":[{"networkIP":"10.0.0.3"}]}]}}}
            """,
    };
    private readonly RecordedCloud _cloud;

    public CloudCredentialTests()
    {
        _environment["HOME"] = _home.FullName;
        _cloud = new RecordedCloud(_responses);
    }

    public void Dispose()
    {
        _cloud.Dispose();
        _home.Delete(recursive: true);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Role_and_region_are_read_with_either_version_of_the_metadata_service(bool hasTokens)
    {
        if (hasTokens)
        {
            _responses[Metadata + "api/token"] = "token";
            _environment["AWS_EC2_METADATA_V1_DISABLED"] = "true";
        }

        Assert.Equal(["10.0.0.1"], await FindAsync($"{Aws} addr_type=unknown"));
        Assert.Matches("Credential=INSTANCE/[0-9]+/eu-north-1/", _cloud.Authorizations[^1]);
    }

    [Theory]
    [InlineData("AWS_EC2_METADATA_V1_DISABLED", "hop limit")]
    [InlineData("AWS_EC2_METADATA_DISABLED", "AWS_EC2_METADATA_DISABLED")]
    public async Task Disabled_metadata_service_is_not_read(string variable, string reason)
    {
        _environment[variable] = "true";

        var failure = await Assert.ThrowsAsync<AutoJoinException>(() => FindAsync($"{Aws} region=eu-west-1"));

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(_cloud.Requests, static it => it.Contains("meta-data", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Error_names_the_hop_limit_if_the_instance_requires_a_token_that_never_arrives()
    {
        _cloud.UnknownStatus = HttpStatusCode.Unauthorized;
        _responses.Clear();

        var failure = await Assert.ThrowsAsync<AutoJoinException>(() => FindAsync(Aws));

        Assert.Contains("hop limit", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Role_of_a_profile_is_assumed_with_the_instance_role_from_IMDSv1()
    {
        _environment["AWS_CONFIG_FILE"] = Write(
            "[default]\nrole_arn=arn:aws:iam::123456789012:role/web\ncredential_source=Ec2InstanceMetadata"
        );
        _responses["https://sts."] = """
            <AssumeRoleResponse><AssumeRoleResult><Credentials><AccessKeyId>ROLE</AccessKeyId>
            <SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken></Credentials></AssumeRoleResult></AssumeRoleResponse>
            """;

        await FindAsync(Aws);

        Assert.Equal(["INSTANCE", "ROLE"], _cloud.Authorizations[^2..].Select(static it => it.Split('=', '/')[1]));
    }

    [Fact]
    public async Task Region_of_an_ECS_task_comes_from_its_metadata()
    {
        _environment["ECS_CONTAINER_METADATA_URI_V4"] = "http://task.test/v4/c";
        _responses["http://task.test/v4/c/task"] = """{"TaskARN":"arn:aws:ecs:sa-east-1:123456789012:task/c/1"}""";

        await FindAsync(Aws);

        Assert.Contains("/sa-east-1/ec2/", _cloud.Authorizations[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("AWS_PROFILE", "", "eu-west-1")]
    [InlineData("AWS_PROFILE", "other", "eu-west-2")]
    [InlineData("AWS_PROFILE", "missing", null)]
    [InlineData("AWS_DEFAULT_REGION", "eu-west-3", "eu-west-3")]
    [InlineData("AWS_REGION", "us-west-1", "us-west-1")]
    public void Region_of_backups_comes_from_the_environment_or_the_profile(string name, string value, string? region)
    {
        _environment["AWS_CONFIG_FILE"] = Write("[default]\nregion = eu-west-1\n[profile other]\nregion = eu-west-2");
        _environment[name] = value;

        Assert.Equal(region, AwsProfiles.FindRegion(_environment.GetValueOrDefault));
    }

    [Theory]
    [InlineData("AZURE_CLIENT_SECRET", "client_secret=hush")]
    [InlineData("AZURE_FEDERATED_TOKEN_FILE", "client_assertion=hush")]
    public async Task Azure_reads_its_standard_variables(string variable, string sent)
    {
        _environment["AZURE_TENANT_ID"] = "t1";
        _environment["AZURE_CLIENT_ID"] = variable;
        _environment[variable] = variable.EndsWith("FILE", StringComparison.Ordinal) ? Write("hush\n") : "hush";

        await FindAsync(Azure);

        Assert.Contains(sent, _cloud.Bodies[0], StringComparison.Ordinal);
        Assert.Contains("arm.test", _cloud.Bodies[0], StringComparison.Ordinal);
        Assert.Equal("Bearer T", _cloud.Authorizations[^1]);
    }

    [Fact]
    public async Task Azure_client_ID_selects_a_managed_identity()
    {
        _environment["AZURE_CLIENT_ID"] = "chosen";
        _responses["http://"] = Token;

        await FindAsync(Azure);

        Assert.Contains("client_id=chosen", _cloud.Requests[^2], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tag_value=consul zone_pattern=eu-a", "10.0.0.1")]
    [InlineData("tag_value=consul zone_pattern=x|eu-a.", "10.0.0.3")]
    [InlineData("label_key=role label_value=server", "10.0.0.1 10.0.0.2")]
    [InlineData("tag_value=consul label_key=role label_value=server", "10.0.0.1")]
    public async Task Google_selects_by_whole_zone_names_tags_and_labels(string keys, string addresses) =>
        Assert.Equal(
            addresses.Split(' '),
            await FindAsync($"provider=gce endpoint=http://gce.test project_name=p {keys}")
        );

    [Fact]
    public async Task Google_accepts_the_credentials_of_a_user()
    {
        var file = Write("""{"type":"authorized_user","token_uri":"https://oauth.test/","refresh_token":"hush"}""");
        _responses["https://oauth.test/"] = Token;

        await FindAsync($"provider=gce endpoint=http://gce.test project_name=p tag_value=x credentials_file={file}");

        Assert.Contains("refresh_token=hush", _cloud.Bodies[0], StringComparison.Ordinal);
    }

    private string Write(string text)
    {
        var path = Path.Combine(_home.FullName, "file");
        File.WriteAllText(path, text);
        return path;
    }

    private async Task<IReadOnlyList<string>> FindAsync(string entry)
    {
        using var network = new HttpMessageInvoker(_cloud, disposeHandler: false);
        var seams = new AutoJoinSeams(network, _ => network, _environment.GetValueOrDefault, TimeProvider.System);
        return await new JoinProviders(seams).FindAsync(entry, TestContext.Current.CancellationToken);
    }
}
