using Praetor.Acl.Jwt;
using Praetor.Foundation.Aws;
using Praetor.Model.Acl.AuthMethodConfigs;

namespace Praetor.Server.Acl.Login.Aws;

/// <summary>
/// Validates logins of the auth method type <c>aws-iam</c>. The bearer token contains a signed request, and AWS STS
/// identifies the signer. The server needs no AWS credentials.
/// </summary>
internal sealed class AwsIamValidator : IValidator
{
    private readonly AwsIamConfig _config;
    private readonly IReadOnlyList<string> _boundArns;
    private readonly AwsService _sts;
    private readonly AwsService _iam;

    /// <exception cref="AuthMethodException">The configuration is invalid.</exception>
    public AwsIamValidator(AwsIamConfig config, LoginSeams seams)
    {
        (_config, _boundArns) = (config, config.BoundIamPrincipalArns ?? []);
        AuthMethodException.ThrowIf(
            _boundArns.Count == 0,
            "BoundIAMPrincipalARNs is required and must have at least 1 entry"
        );
        foreach (var arn in _boundArns.Where(static arn => arn.Contains('*', StringComparison.Ordinal)))
        {
            AuthMethodException.ThrowIf(
                !config.EnableIamEntityDetails,
                "Must set EnableIAMEntityDetails=true to use wildcards in BoundIAMPrincipalARNs"
            );
            AuthMethodException.ThrowIf(
                arn.Split('*') is not [_, ""],
                "Only one wildcard is allowed at the end of the bound IAM principal ARN"
            );
        }

        AuthMethodException.ThrowIf(
            config is { IamEntityTags.Count: > 0, EnableIamEntityDetails: false },
            "Must set EnableIAMEntityDetails=true to use IAMEntityTags"
        );
        var sts = config.StsEndpoint.Length > 0 ? config.StsEndpoint : AwsLoginFormat.StsEndpoint;
        var iam = config.IamEndpoint.Length > 0 ? config.IamEndpoint : AwsLoginFormat.IamEndpoint;
        _sts = new AwsService("sts", ProviderClient.ParseUrl(sts, "STSEndpoint"), config, seams);
        _iam = new AwsService("iam", ProviderClient.ParseUrl(iam, "IAMEndpoint"), config, seams);
    }

    public LoginIdentity EmptyIdentity =>
        new AwsIdentity { Path = _config.EnableIamEntityDetails ? "" : null, TagNames = _config.IamEntityTags ?? [] };

    public async Task<LoginIdentity> ValidateAsync(string bearerToken, CancellationToken cancellationToken)
    {
        var request = SignedRequest.Parse(bearerToken);
        CheckServerId(request);
        var caller = await _sts.ForwardAsync(request, "GetCallerIdentity", cancellationToken);
        var principal =
            AwsPrincipal.Parse(caller.Text("Arn"))
            ?? throw new AuthMethodException("the caller is neither an IAM role nor an IAM user");
        // For a role, the name of the session follows the colon.
        var id = caller.Text("UserId").Split(':')[0];

        AwsResponse? entity = null;
        if (_config.EnableIamEntityDetails)
        {
            entity = (
                await _iam.ForwardAsync(request.EntityRequest(), $"Get{principal.Kind}", cancellationToken)
            ).Child(principal.Kind);
            // The client chooses which role or user the IAM request describes, so check that it is the signer.
            AuthMethodException.ThrowIf(
                id.Length == 0 || entity?.Text($"{principal.Kind}Id") != id,
                "unique id mismatch in login token"
            );
        }

        var arn = entity?.Text("Arn") ?? principal.ArnWithoutPath;
        AuthMethodException.ThrowIf(!IsBound(arn), $"IAM principal {arn} is not trusted");
        return new AwsIdentity
        {
            Subject = caller.Text("Arn"),
            Name = principal.Name,
            Id = id,
            Account = caller.Text("Account"),
            Path = entity?.Text("Path"),
            TagNames = _config.IamEntityTags ?? [],
            Tags =
            [
                .. (entity?.Child("Tags")?.Children ?? []).Select(tag =>
                    KeyValuePair.Create(tag.Text("Key"), tag.Text("Value"))
                ),
            ],
        };
    }

    private void CheckServerId(SignedRequest request)
    {
        const string Header = AwsLoginFormat.ServerIdHeader;
        if (_config.ServerIdHeaderValue.Length > 0)
        {
            AuthMethodException.ThrowIf(
                request.Header(Header) != _config.ServerIdHeaderValue,
                $"header \"{Header}\" does not have the expected value"
            );
            AuthMethodException.ThrowIf(!request.Signs(Header), $"header \"{Header}\" is not signed");
        }
    }

    private bool IsBound(string arn) =>
        _boundArns.Any(bound =>
            bound.EndsWith('*') ? arn.StartsWith(bound[..^1], StringComparison.Ordinal) : arn == bound
        );
}
