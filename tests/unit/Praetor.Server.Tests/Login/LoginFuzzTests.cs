using System.Text;
using Praetor.Acl.Jwt;
using Praetor.Foundation.Aws;
using Praetor.Model.Acl.AuthMethodConfigs;
using Praetor.Server.Acl.Login.Aws;
using Praetor.Server.Acl.Login.Jwt;
using Praetor.TestKit.Fuzzing;
using Praetor.TestKit.Login;
using Xunit;

namespace Praetor.Server.Tests.Login;

public sealed class LoginFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(SignedToken))]
    public void Broken_jwts_are_rejected() =>
        DecoderFuzz.Run<AuthMethodException>(
            [
                Encoding.UTF8.GetBytes(
                    TokenSigner.Token(new { alg = "ES256", kid = "1" }, new { iat = 1 }, static _ => new byte[64])
                ),
            ],
            static bytes => SignedToken.Parse(Encoding.UTF8.GetString(bytes))
        );

    [Fact]
    [FuzzTarget(typeof(ForeignJson))]
    public void Broken_claims_and_keys_are_rejected()
    {
        var mappings = new Dictionary<string, string> { ["/a/0/b"] = "b", ["iat"] = "iat" };
        var config = new JwtConfig { ClaimMappings = mappings, ListClaimMappings = mappings };
        DecoderFuzz.Run<AuthMethodException>(
            ["""{"iat":1,"exp":2e3,"a":[{"b":"\ud83d"}],"kty":"RSA","n":"AQAB","e":"AQAB"}"""u8.ToArray()],
            bytes =>
            {
                var json = ForeignJson.Read(bytes);
                ClaimsIdentity.Create(json, config);
                VerificationKey.FromJwk(json);
                ClaimRules.CheckTimes(json, Leeways.Default, DateTimeOffset.UnixEpoch);
            }
        );
    }

    [Fact]
    [FuzzTarget(typeof(SignedRequest))]
    public void Broken_aws_tokens_are_rejected() =>
        DecoderFuzz.Run<AuthMethodException>(
            [Encoding.UTF8.GetBytes(AwsIamValidatorTests.Token())],
            static bytes => SignedRequest.Parse(Encoding.UTF8.GetString(bytes))
        );

    [Fact]
    [FuzzTarget(typeof(AwsResponse))]
    public void Broken_aws_responses_are_rejected() =>
        DecoderFuzz.Run(
            [Encoding.UTF8.GetBytes(AwsIamValidatorTests.Caller)],
            static bytes =>
                AwsPrincipal.Parse(AwsResponse.Read(bytes)?.FindResult("GetCallerIdentity")?.Text("Arn") ?? "")
                    is not null
        );
}
