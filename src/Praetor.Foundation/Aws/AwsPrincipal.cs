namespace Praetor.Foundation.Aws;

/// <summary>The IAM role or user behind the ARN that STS gives for a caller.</summary>
public sealed record AwsPrincipal
{
    /// <summary><c>Role</c> or <c>User</c>, as in the names of IAM's actions and elements.</summary>
    public required string Kind { get; init; }

    public required string Name { get; init; }

    /// <summary>The ARN in IAM without the path, which STS does not give for roles.</summary>
    public required string ArnWithoutPath { get; init; }

    /// <summary>
    /// Parses an ARN. Returns null for other principals, such as an account's root or a federated user.
    /// </summary>
    public static AwsPrincipal? Parse(string arn)
    {
        if (arn.Split(':', 6) is not ["arn", var partition, "iam" or "sts", _, var account, var resource])
        {
            return null;
        }

        var (kind, name) = resource.Split('/') switch
        {
            ["assumed-role", var role, _] => ("Role", role),
            ["user", .., var user] => ("User", user),
            _ => ("", ""),
        };
        return name.Length == 0
            ? null
            : new AwsPrincipal
            {
                Kind = kind,
                Name = name,
                ArnWithoutPath = $"arn:{partition}:iam::{account}:{kind.ToLowerInvariant()}/{name}",
            };
    }
}
