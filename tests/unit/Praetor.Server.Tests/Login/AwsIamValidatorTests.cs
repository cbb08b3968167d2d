using System.Text;
using System.Text.Json;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Network;
using Praetor.Server.Acl.Login;
using Xunit;
using static Praetor.Server.Tests.Login.ValidatorWorld;

namespace Praetor.Server.Tests.Login;

/// <summary>
/// The STS of these tests accepts everything, so each rejection is the validator's. That of the end-to-end tests
/// verifies signatures.
/// </summary>
public sealed class AwsIamValidatorTests
{
    internal const string Caller =
        "<GetCallerIdentityResponse><GetCallerIdentityResult><Arn>arn:aws:sts::1:assumed-role/web/i-1</Arn>"
        + "<UserId>AROA1:i-1</UserId><Account>1</Account></GetCallerIdentityResult></GetCallerIdentityResponse>";

    private const string Query = "Action=GetCallerIdentity&Version=2011-06-15";
    private const string Form = "'Content-Type':['application/x-www-form-urlencoded; charset=utf-8']";
    private const string Signs = "'Authorization':['AWS4-HMAC-SHA256 Credential=a/b, SignedHeaders=host";
    private const string Proxy = "'STSEndpoint':'https://proxy.test/sts'";
    private const string Details = "'EnableIAMEntityDetails':true,'BoundIAMPrincipalARNs':";

    private readonly ValidatorWorld _world = new();

    public AwsIamValidatorTests() => _world.Web.Respond = static _ => Xml(Caller);

    [Theory]
    [InlineData("", "https://evil.test/")]
    [InlineData("", "https://sts.amazonaws.com@evil.test/")]
    [InlineData("", "https://sts.amazonaws.com:8443/")]
    [InlineData("", "https://sts.amazonaws.com/?Action=AssumeRole")]
    [InlineData("", "https://sts.eu-west-1.amazonaws.com/")]
    [InlineData(Proxy, "https://sts.amazonaws.com.evil.test/")]
    [InlineData(Proxy, "https://sts.s3-us-west-2.amazonaws.com/")]
    [InlineData(Proxy, "https://iam.amazonaws.com/")]
    [InlineData(Proxy, "http://169.254.169.254/")]
    public Task A_token_cannot_choose_the_host(string config, string url) =>
        RejectsUnsentAsync(Token(url: url), config);

    [Theory]
    [InlineData("Action=AssumeRoleWithWebIdentity")]
    [InlineData("Version=2011-06-15")]
    [InlineData(Query + "&Action=AssumeRole")]
    [InlineData(Query + ";Action=AssumeRole")]
    [InlineData(Query + "&%41ction=AssumeRole")]
    public Task CVE_2020_16250_a_token_cannot_choose_the_action(string body) => RejectsUnsentAsync(Token(body: body));

    [Theory]
    [InlineData("'X-Amz-Target':['Other.Action']")]
    [InlineData("'Content-Type':['application/json']")]
    [InlineData("'content-type':['application/json']")]
    [InlineData("'X-Amz-Date':['1','2']")]
    [InlineData(@"'X-Amz-Date':['1\r\nHost: evil.test']")]
    public Task Headers_that_change_the_meaning_are_rejected(string headers) => RejectsUnsentAsync(Token(headers));

    [Fact]
    public async Task Only_allowed_headers_reach_the_configured_url()
    {
        var token = Token(
            "'Accept':['application/json'],'Host':['evil.test'],'X-Amz-Own':['1']",
            "https://sts.eu-west-1.amazonaws.com/other"
        );
        var identity = await LoginAsync(token, Proxy + ",'AllowedSTSHeaderValues':['x-amz-own','Host']");

        Assert.Equal([("entity_name", "web"), ("entity_id", "AROA1"), ("account_id", "1")], identity.Variables);
        var sent = Assert.Single(_world.Web.Requests);
        Assert.Equal("https://proxy.test/sts", sent.Url.AbsoluteUri);
        Assert.Equal(["Host", "Content-Type", "X-Amz-Own"], sent.Headers.Select(static header => header.Name));
        Assert.Equal("sts.eu-west-1.amazonaws.com", sent.Headers[0].Value);
    }

    [Theory]
    [InlineData("{\"Subject\":\"" + Caller + "\"}")]
    [InlineData("<Other>" + Caller + "</Other>")]
    [InlineData("<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/passwd'>]>" + Caller)]
    public Task CVE_2020_16250_an_identity_inside_another_response_is_rejected(string response)
    {
        _world.Web.Respond = _ => Xml(response);
        return EndsAsync("body of GetCallerIdentity is invalid", () => LoginAsync(Token()));
    }

    [Theory]
    [InlineData("prod", ";x-consul-iam-serverid", null)]
    [InlineData("test", ";x-consul-iam-serverid", "expected value")]
    [InlineData("prod", "", "not signed")]
    [InlineData("prod", ";x-consul-iam-serverid, SignedHeaders=host", "not signed")]
    public Task A_token_for_another_cluster_cannot_be_replayed(string id, string names, string? rejection) =>
        EndsAsync(
            rejection,
            () =>
                LoginAsync(
                    Token($"'X-Consul-Iam-Serverid':['{id}'],{Signs}{names}, Signature=0']"),
                    "'ServerIDHeaderValue':'prod'"
                )
        );

    [Theory]
    [InlineData("'BoundIAMPrincipalARNs':['arn:aws:iam::2:role/web']", "AROA1", "not trusted")]
    [InlineData("'BoundIAMPrincipalARNs':['arn:aws:iam::1:role/we']", "AROA1", "not trusted")]
    [InlineData("'BoundIAMPrincipalARNs':['arn:aws:iam::1:user/web']", "AROA1", "not trusted")]
    [InlineData("'BoundIAMPrincipalARNs':['arn:*']", "AROA1", "Must set EnableIAMEntityDetails")]
    [InlineData("'BoundIAMPrincipalARNs':[]", "AROA1", "is required")]
    [InlineData(Details + "['arn:aws:iam::*:role/web']", "AROA1", "Only one wildcard")]
    [InlineData(Details + "['arn:aws:iam::1:role/apps/*']", "AROA1", null)]
    [InlineData(Details + "['arn:aws:iam::1:role/admins/*']", "AROA1", "not trusted")]
    [InlineData(Details + "['arn:aws:iam::1:role/apps/*']", "AROA2", "unique id mismatch")]
    public Task Only_bound_principals_log_in(string config, string roleId, string? rejection)
    {
        var role =
            $"<GetRoleResponse><GetRoleResult><Role><RoleId>{roleId}</RoleId><Arn>arn:aws:iam::1:role/apps/web</Arn></Role></GetRoleResult></GetRoleResponse>";
        _world.Web.Respond = request => Xml(request.Url.Host == "iam.amazonaws.com" ? role : Caller);
        var entity = $"""
            'X-Consul-IAM-GetEntity-Method':['POST'],'X-Consul-IAM-GetEntity-URL':['https://iam.amazonaws.com/'],
            'X-Consul-IAM-GetEntity-Body':['Action=GetRole&RoleName=web'],
            'X-Consul-IAM-GetEntity-Headers':[{JsonSerializer.Serialize(With(new { }, Form).ToJsonString())}]
            """;
        return EndsAsync(rejection, () => LoginAsync(Token(entity), config));
    }

    [Theory]
    [InlineData(0, 503, "503")]
    [InlineData(1, 503, null)]
    [InlineData(1, 403, "403")]
    public Task Failures_of_the_service_are_retried_as_configured(int retries, int status, string? rejection)
    {
        _world.Web.Respond = _ => _world.Web.Requests.Count == 1 ? new WebReply(status, []) : Xml(Caller);
        // Runs up to the pause without waiting, because the simulated network responds at once.
        var login = EndsAsync(rejection, () => LoginAsync(Token(), $"'MaxRetries':{retries}"));
        _world.Clock.Advance(TimeSpan.FromSeconds(1));
        return login;
    }

    internal static string Token(string headers = "", string url = "https://sts.amazonaws.com/", string body = Query) =>
        JsonSerializer.Serialize(
            new
            {
                iam_http_request_method = "POST",
                iam_request_url = Encoding.UTF8.GetBytes(url),
                iam_request_headers = JsonSerializer.SerializeToUtf8Bytes(With(With(new { }, Form), headers)),
                iam_request_body = Encoding.UTF8.GetBytes(body),
            }
        );

    private static WebReply Xml(string body) => new(200, Encoding.UTF8.GetBytes(body));

    private Task<LoginIdentity> LoginAsync(string token, string config = "") =>
        _world
            .Validator("aws-iam", With(new { BoundIAMPrincipalARNs = "arn:aws:iam::1:role/web" }, config))
            .ValidateAsync(token, Cancel);

    private async Task RejectsUnsentAsync(string token, string config = "")
    {
        await Assert.ThrowsAsync<AuthMethodException>(() => LoginAsync(token, config));
        Assert.Empty(_world.Web.Requests);
        await LoginAsync(Token(), config);
    }
}
