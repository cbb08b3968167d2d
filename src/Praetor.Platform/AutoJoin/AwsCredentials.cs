using Amazon.Runtime;

namespace Praetor.Platform.AutoJoin;

/// <summary>What requests to AWS are signed with.</summary>
/// <param name="KeyId">The access key ID.</param>
/// <param name="Secret">The secret access key.</param>
/// <param name="SessionToken">Set only for temporary credentials, and otherwise empty.</param>
internal sealed record AwsCredentials(string KeyId, string Secret, string SessionToken)
{
    /// <summary>The same keys, for a client of the SDK.</summary>
    public AWSCredentials ForSdk() =>
        string.IsNullOrEmpty(SessionToken)
            ? new BasicAWSCredentials(KeyId, Secret)
            : new SessionAWSCredentials(KeyId, Secret, SessionToken);
}
