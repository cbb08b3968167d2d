using Praetor.Foundation.Aws;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Login;

/// <summary>The flags of <c>login</c> for auth methods of the type <c>aws-iam</c>.</summary>
internal sealed class AwsFlags(GoFlagSet flags)
{
    private readonly GoFlag<bool> _isUsed = flags.AddBool(
        "aws-auto-bearer-token",
        false,
        "Creates the bearer token from AWS credentials. The credentials come from the flags, the "
            + "environment, a web identity, a profile, the container or the EC2 instance."
    );
    private readonly GoFlag<bool> _includesEntity = flags.AddBool(
        "aws-include-entity",
        false,
        "Adds a signed request for the IAM role or user. Required if the auth method has EnableIAMEntityDetails."
    );
    private readonly GoFlag<string> _endpoint = flags.AddString(
        "aws-sts-endpoint",
        "",
        "The URL of STS, if the auth method has an STSEndpoint."
    );
    private readonly GoFlag<string> _region = flags.AddString(
        "aws-region",
        "",
        "The region of -aws-sts-endpoint. The default is AWS_REGION, or us-east-1."
    );
    private readonly GoFlag<string> _serverId = flags.AddString(
        "aws-server-id-header-value",
        "",
        "The ServerIDHeaderValue of the auth method."
    );
    private readonly GoFlag<string> _keyId = flags.AddString("aws-access-key-id", "", "The ID of an AWS access key.");
    private readonly GoFlag<string> _key = flags.AddString(
        "aws-secret-access-key",
        "",
        "The secret of the AWS access key."
    );
    private readonly GoFlag<string> _session = flags.AddString(
        "aws-session-token",
        "",
        "The session token of the AWS access key."
    );

    public bool IsUsed => _isUsed.Value;

    public AwsLoginOptions Options =>
        new()
        {
            IncludesEntity = _includesEntity.Value,
            StsEndpoint = _endpoint.Value,
            Region = _region.Value,
            ServerId = _serverId.Value,
            AccessKeyId = _keyId.Value,
            SecretAccessKey = _key.Value,
            SessionToken = _session.Value,
        };

    /// <summary>Why the flags do not fit together; null if they do.</summary>
    public string? Fault =>
        Options switch
        {
            _ when !IsUsed && HasOptions => "Missing '-aws-auto-bearer-token' flag",
            { AccessKeyId: not "", SecretAccessKey: "" } => "Missing '-aws-secret-access-key' flag",
            { AccessKeyId: "", SecretAccessKey: not "" } => "Missing '-aws-access-key-id' flag",
            { AccessKeyId: "", SessionToken: not "" } =>
                "Missing '-aws-access-key-id' and '-aws-secret-access-key' flags",
            _ => null,
        };

    private bool HasOptions =>
        _includesEntity.Value
        || Array.Exists([_endpoint, _region, _serverId, _keyId, _key, _session], static flag => flag.Value.Length > 0);
}
