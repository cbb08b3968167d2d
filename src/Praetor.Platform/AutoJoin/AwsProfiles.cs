using Amazon.Runtime.CredentialManagement;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// The profiles of AWS's two shared files, read as the AWS command reads them:
/// https://docs.aws.amazon.com/sdkref/latest/guide/file-format.html. The SDK's own reader refuses or skips profiles
/// that the command takes, and the search would then go on to another identity.
/// </summary>
internal sealed class AwsProfiles : ICredentialProfileSource
{
    // Added to the name of a profile that is the source of its own role, for its keys alone. No section has a bracket
    // in its name.
    private const string OwnKeys = "]keys";

    private readonly Dictionary<(string Profile, string Key), string> _settings = [];
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>
    /// Reads both files; a setting among the credentials wins. A file that is missing or cannot be read has no
    /// profiles.
    /// </summary>
    /// <exception cref="AutoJoinException">A line is no section, setting or comment.</exception>
    public AwsProfiles(string configFile, string credentialsFile)
    {
        Read(
            configFile,
            static section =>
                section.Split([' ', '\t'], 2, StringSplitOptions.TrimEntries) switch
                {
                    ["default"] => "default",
                    ["profile", var name] => name.Trim('"'),
                    _ => null,
                }
        );
        Read(credentialsFile, static section => section);
    }

    public bool TryGetProfile(string profileName, out CredentialProfile profile)
    {
        var name = profileName.Replace(OwnKeys, "", StringComparison.Ordinal);
        profile = new CredentialProfile(profileName, OptionsOf(name, mayBeRole: name == profileName));
        return _names.Contains(name);
    }

    /// <summary>
    /// Only the settings of one way to credentials: the SDK knows a kind of profile by exactly those.
    /// </summary>
    private CredentialProfileOptions OptionsOf(string name, bool mayBeRole)
    {
        if (mayBeRole && Setting("role_arn") is { } role)
        {
            return new()
            {
                RoleArn = role,
                SourceProfile =
                    Setting("source_profile") is var source
                    && source == name
                    && Setting("aws_access_key_id") is not null
                        ? name + OwnKeys
                        : source,
                CredentialSource = Setting("credential_source"),
                WebIdentityTokenFile = Setting("web_identity_token_file"),
                ExternalID = Setting("external_id"),
                RoleSessionName = Setting("role_session_name"),
                MfaSerial = Setting("mfa_serial"),
            };
        }

        return Setting("aws_access_key_id") is { } id
            ? new()
            {
                AccessKey = id,
                SecretKey = Setting("aws_secret_access_key"),
                Token = Setting("aws_session_token"),
            }
            : new()
            {
                CredentialProcess = Setting("credential_process"),
                SsoAccountId = Setting("sso_account_id"),
                LoginSession = Setting("login_session"),
            };

        string? Setting(string key) => _settings.GetValueOrDefault((name, key)) is { Length: > 0 } value ? value : null;
    }

    private void Read(string file, Func<string, string?> profileOf)
    {
        string? profile = null;
        foreach (
            var line in LinesOf(file).Select(static it => it.Trim()).Where(static it => it is [not ('#' or ';'), ..])
        )
        {
            if (line.StartsWith('[') && line.IndexOf(']', StringComparison.Ordinal) is > 0 and var end)
            {
                profile = profileOf(line[1..end].Trim());
                _names.UnionWith(profile is null ? [] : [profile]);
            }
            else if (line.Split(['=', ':'], 2, StringSplitOptions.TrimEntries) is not [var key, var value])
            {
                // The line is not shown: it may have a secret.
                throw new AutoJoinException($"an AWS profile file has a malformed line: {file}");
            }
            else if (profile is not null)
            {
                _settings[(profile, key.ToLowerInvariant())] = value;
            }
        }
    }

    private static string[] LinesOf(string file)
    {
        try
        {
            return File.ReadAllLines(file);
        }
        catch (Exception absent) when (absent is IOException or UnauthorizedAccessException)
        {
            // As AWS's programs do: a service often has the HOME of another user.
            return [];
        }
    }
}
