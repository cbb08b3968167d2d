using Praetor.Platform.AutoJoin;
using Xunit;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>
/// Which keys sign the search of <c>retry_join</c>, with a home directory of the test and a simulated STS.
/// </summary>
public sealed class AwsCredentialSourceTests : IDisposable
{
    private const string Sts = "https://sts.eu-west-1.amazonaws.com/";
    private const string Role = "arn:aws:iam::123456789012:role/web";
    private const string Profiles = """
        [default]
        aws_access_key_id = DEFAULT
        aws_secret_access_key = hush
        [other]
        aws_access_key_id = OTHER
        aws_secret_access_key = hush
        """;

    private readonly DirectoryInfo _home = Directory.CreateTempSubdirectory("praetor-aws-");
    private readonly Dictionary<string, string> _environment = [];
    private readonly Dictionary<string, string> _responses = new() { ["https://ec2."] = "<R/>" };
    private readonly RecordedCloud _cloud;

    public AwsCredentialSourceTests()
    {
        _environment["HOME"] = _home.FullName;
        _cloud = new RecordedCloud(_responses);
        Write("credentials", Profiles);
    }

    [Theory]
    [InlineData("AWS_PROFILE", "", "DEFAULT")]
    [InlineData("AWS_PROFILE", "other", "OTHER")]
    [InlineData("AWS_ACCESS_KEY_ID", "SET", "SET")]
    public async Task A_profile_gives_the_keys_unless_the_environment_has_some(string name, string value, string id)
    {
        _environment[name] = value;
        _environment["AWS_SECRET_ACCESS_KEY"] = "hush";

        Assert.Equal(id, await SignerAsync());
    }

    [Fact]
    public async Task A_key_in_the_environment_needs_its_secret()
    {
        _environment["AWS_ACCESS_KEY_ID"] = "SET";

        var rejected = await Assert.ThrowsAsync<AutoJoinException>(SignerAsync);

        Assert.EndsWith("without AWS_SECRET_ACCESS_KEY", rejected.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_file_with_profiles_can_be_named()
    {
        _environment["AWS_SHARED_CREDENTIALS_FILE"] = Write(
            "named",
            "[default]\naws_access_key_id=NAMED\naws_secret_access_key=hush"
        );

        Assert.Equal("NAMED", await SignerAsync());
    }

    [Fact]
    public async Task A_web_identity_is_exchanged_at_the_sts_of_the_region_and_precedes_profiles()
    {
        UseWebIdentity();
        Grant("AssumeRoleWithWebIdentity");

        Assert.Equal("TEMPORARY", await SignerAsync());
        Assert.Equal((Sts, ""), (_cloud.Requests[0], _cloud.Authorizations[0]));
        Assert.Contains("WebIdentityToken=a.b.c", _cloud.Bodies[0], StringComparison.Ordinal);
        Assert.Contains($"RoleArn={Uri.EscapeDataString(Role)}", _cloud.Bodies[0], StringComparison.Ordinal);
        Assert.Contains("x-amz-security-token", _cloud.Authorizations[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_role_of_a_profile_is_assumed_with_the_keys_of_its_source()
    {
        Write("config", $"[profile web]\nrole_arn={Role}\nsource_profile=other\nexternal_id=E1");
        _environment["AWS_PROFILE"] = "web";
        Grant("AssumeRole");

        Assert.Equal("TEMPORARY", await SignerAsync());
        Assert.Contains("Credential=OTHER/", _cloud.Authorizations[0], StringComparison.Ordinal);
        Assert.Contains("ExternalId=E1", _cloud.Bodies[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("<R/>")]
    [InlineData("<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>")]
    public async Task A_web_identity_that_sts_does_not_confirm_is_not_replaced_by_other_keys(string? response)
    {
        UseWebIdentity();
        if (response is not null)
        {
            _responses[Sts] = response;
        }

        await Assert.ThrowsAsync<AutoJoinException>(SignerAsync);
        Assert.Equal([Sts], _cloud.Requests);
    }

    [Theory]
    [InlineData("", "there is no profile \"web\"")]
    [InlineData("[profile web]\naws_secret_access_key hush", "an AWS profile file has a malformed line")]
    [InlineData($"[profile web]\nrole_arn={Role}\nsource_profile=web", "cyclical")]
    [InlineData($"[profile web]\nrole_arn={Role}\nsource_profile=other\nmfa_serial=1", "requires an MFA")]
    [InlineData("[profile web]\nlogin_session=s\nregion=eu-west-1", "sign in with a browser")]
    public async Task A_profile_that_cannot_be_used_is_explained_without_its_secret(string config, string reason)
    {
        Write("config", config);
        _environment["AWS_PROFILE"] = "web";

        var rejected = await Assert.ThrowsAsync<AutoJoinException>(SignerAsync);

        Assert.Contains(reason, rejected.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hush", rejected.ToString(), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _cloud.Dispose();
        _home.Delete(recursive: true);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_home.CreateSubdirectory(".aws").FullName, name);
        File.WriteAllText(path, text);
        return path;
    }

    private void UseWebIdentity()
    {
        _environment["AWS_WEB_IDENTITY_TOKEN_FILE"] = Write("token", "a.b.c");
        _environment["AWS_ROLE_ARN"] = Role;
    }

    private void Grant(string action) =>
        _responses[Sts] = $"""
            <{action}Response xmlns="https://sts.amazonaws.com/doc/2011-06-15/"><{action}Result><Credentials>
            <AccessKeyId>TEMPORARY</AccessKeyId><SecretAccessKey>hush</SecretAccessKey><SessionToken>T</SessionToken>
            <Expiration>2100-01-01T00:00:00Z</Expiration></Credentials></{action}Result></{action}Response>
            """;

    /// <summary>Searches for instances; returns the ID of the key that signed the request to EC2.</summary>
    private async Task<string> SignerAsync()
    {
        using var network = new HttpMessageInvoker(_cloud, disposeHandler: false);
        var seams = new AutoJoinSeams(network, _ => network, _environment.GetValueOrDefault, TimeProvider.System);
        await new JoinProviders(seams).FindAsync(
            "provider=aws region=eu-west-1 tag_key=a tag_value=b",
            TestContext.Current.CancellationToken
        );
        return _cloud.Authorizations[^1].Split('=', '/')[1];
    }
}
