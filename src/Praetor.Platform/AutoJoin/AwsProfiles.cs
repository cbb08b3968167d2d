using Amazon.Runtime.CredentialManagement;
using Praetor.Files;
using Praetor.Foundation.Files;

namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Reads the profiles in AWS's two shared files as the AWS CLI does:
/// https://docs.aws.amazon.com/sdkref/latest/guide/file-format.html. The SDK's reader rejects or skips some profiles
/// that the CLI accepts, and the search would then continue with another identity.
/// </summary>
internal sealed class AwsProfiles : ICredentialProfileSource
{
    /// <summary>
    /// The access key of the profile that stands for the instance's role. With <c>credential_source</c>, the SDK would
    /// call the metadata service itself, and only with IMDSv2.
    /// </summary>
    public const string InstanceRole = "]instance";

    // If a profile is the source of its own role, this suffix selects only its access keys. A real section name cannot
    // contain a bracket.
    private const string OwnKeys = "]keys";

    private readonly Dictionary<(string Profile, string Key), string> _settings = [];
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);

    /// <summary>
    /// Reads both files. The credentials file takes precedence. A missing or unreadable file has no profiles.
    /// </summary>
    /// <exception cref="AutoJoinException">A line is not a section, setting or comment.</exception>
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

    /// <summary>Reads the files that the environment names, or else those in the home directory.</summary>
    /// <inheritdoc cref="AwsProfiles(string, string)"/>
    public static AwsProfiles Load(Func<string, string?> environment)
    {
        // Without HOME, as in a service of root, the SDK would look in the working directory.
        var home =
            FindVariable(environment, "HOME")
            ?? Environment.GetFolderPath(
                Environment.SpecialFolder.UserProfile,
                Environment.SpecialFolderOption.DoNotVerify
            );
        return new AwsProfiles(
            FindVariable(environment, "AWS_CONFIG_FILE") ?? Path.Combine(home, ".aws", "config"),
            FindVariable(environment, "AWS_SHARED_CREDENTIALS_FILE") ?? Path.Combine(home, ".aws", "credentials")
        );
    }

    /// <summary>Returns a setting from its environment variable, or else from the selected profile, or null.</summary>
    public static string? FindSetting(Func<string, string?> environment, string variable, string key)
    {
        try
        {
            var profile = FindVariable(environment, "AWS_PROFILE") ?? "default";
            return FindVariable(environment, variable) ?? Load(environment).Find(profile, key);
        }
        catch (AutoJoinException)
        {
            // The search for credentials reports a malformed file if it needs that file.
            return null;
        }
    }

    /// <summary>The region that the AWS CLI would use, or null.</summary>
    public static string? FindRegion(Func<string, string?> environment) =>
        FindVariable(environment, "AWS_REGION") ?? FindSetting(environment, "AWS_DEFAULT_REGION", "region");

    public bool TryGetProfile(string profileName, out CredentialProfile profile)
    {
        if (profileName == InstanceRole)
        {
            profile = new CredentialProfile(profileName, new() { AccessKey = InstanceRole, SecretKey = InstanceRole });
            return true;
        }

        var name = profileName.Replace(OwnKeys, "", StringComparison.Ordinal);
        profile = new CredentialProfile(profileName, BuildOptions(name, mayBeRole: name == profileName));
        return _names.Contains(name);
    }

    /// <summary>
    /// Returns the <c>credential_process</c> of a profile or of its source profiles, or null.
    /// </summary>
    public string? FindProcess(CredentialProfile profile)
    {
        HashSet<string> seen = [];
        while (profile.Options.SourceProfile is { } name && seen.Add(name) && TryGetProfile(name, out var source))
        {
            profile = source;
        }

        return profile.Options.CredentialProcess;
    }

    /// <summary>
    /// Returns the settings of only one credential source, because the SDK infers a profile's type from its exact set
    /// of settings.
    /// </summary>
    private CredentialProfileOptions BuildOptions(string name, bool mayBeRole)
    {
        if (mayBeRole && Setting("role_arn") is { } role)
        {
            var usesInstance = string.Equals(
                Setting("credential_source"),
                "Ec2InstanceMetadata",
                StringComparison.OrdinalIgnoreCase
            );
            var source = Setting("source_profile") ?? (usesInstance ? InstanceRole : null);
            return new()
            {
                RoleArn = role,
                SourceProfile = source == name && Setting("aws_access_key_id") is not null ? name + OwnKeys : source,
                CredentialSource = source == InstanceRole ? null : Setting("credential_source"),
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

        string? Setting(string key) => Find(name, key);
    }

    private string? Find(string profile, string key) =>
        _settings.GetValueOrDefault((profile, key)) is { Length: > 0 } value ? value : null;

    private static string? FindVariable(Func<string, string?> environment, string name) =>
        environment(name) is { Length: > 0 } value ? value : null;

    private void Read(string file, Func<string, string?> profileOf)
    {
        string? profile = null;
        foreach (
            var line in ReadLines(file).Select(static it => it.Trim()).Where(static it => it is [not ('#' or ';'), ..])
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

    private static string[] ReadLines(string file)
    {
        try
        {
            return HostFile.ReadAllText(file).Split('\n');
        }
        catch (UserInputException invalid)
        {
            // Skipping the file would continue the search with another identity.
            throw new AutoJoinException(invalid.Message, invalid);
        }
        catch (Exception absent) when (absent is IOException or UnauthorizedAccessException)
        {
            // The AWS tools ignore such a file too. A service often runs with another user's HOME.
            return [];
        }
    }
}
