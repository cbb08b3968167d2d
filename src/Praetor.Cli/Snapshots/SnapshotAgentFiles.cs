using System.Globalization;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Hcl;

namespace Praetor.Cli.Snapshots;

/// <summary>
/// Reads the block <c>snapshot_agent</c> of configuration files. Each key sets a flag that the command line has not
/// set, so files and flags share their parsing and validation.
/// </summary>
internal sealed class SnapshotAgentFiles
{
    private const string Block = "snapshot_agent";
    private const string MetaPrefix = "login.meta.";

    private static readonly Dictionary<string, string> FlagsByKey = new(StringComparer.OrdinalIgnoreCase)
    {
        ["http_addr"] = "http-addr",
        ["token"] = "token",
        ["token_file"] = "token-file",
        ["datacenter"] = "datacenter",
        ["ca_file"] = "ca-file",
        ["ca_path"] = "ca-path",
        ["cert_file"] = "client-cert",
        ["key_file"] = "client-key",
        ["tls_server_name"] = "tls-server-name",
        ["login.auth_method"] = "login-auth-method",
        ["login.bearer_token"] = "login-bearer-token",
        ["login.bearer_token_file"] = "login-bearer-token-file",
        ["snapshot.interval"] = "interval",
        ["snapshot.retain"] = "retain",
        ["snapshot.stale"] = "stale",
        ["snapshot.lock_key"] = "lock-key",
        ["snapshot.max_failures"] = "max-failures",
        ["local_storage.path"] = "local-path",
        ["aws_storage.access_key_id"] = "aws-access-key-id",
        ["aws_storage.secret_access_key"] = "aws-secret-access-key",
        ["aws_storage.s3_region"] = "aws-s3-region",
        ["aws_storage.s3_endpoint"] = "aws-s3-endpoint",
        ["aws_storage.s3_bucket"] = "aws-s3-bucket",
        ["aws_storage.s3_key_prefix"] = "aws-s3-key-prefix",
        ["aws_storage.s3_server_side_encryption"] = "aws-s3-server-side-encryption",
        ["aws_storage.s3_force_path_style"] = "aws-s3-force-path-style",
        ["aws_storage.s3_enable_kms"] = "aws-s3-enable-kms",
        ["aws_storage.s3_kms_key"] = "aws-s3-kms-key",
    };

    // These keys change neither where the backups are stored nor how they are protected.
    private static readonly string[] KeysWithoutEffect =
    [
        "license_path",
        "log.level",
        "log.enable_syslog",
        "log.syslog_facility",
        "snapshot.service",
        "snapshot.deregister_after",
        "snapshot.local_scratch_path",
    ];

    private readonly GoFlagSet _flags;
    private readonly List<string> _paths = [];

    /// <summary>Declares the flags that name the files.</summary>
    public SnapshotAgentFiles(GoFlagSet flags)
    {
        _flags = flags;
        flags.AddReader(
            "config-file",
            "path",
            "An HCL or JSON file with a snapshot_agent block. May be repeated. A later file overrides an earlier "
                + "file, and flags override all files.",
            AddPath
        );
        flags.AddReader(
            "config-dir",
            "path",
            "A directory whose .hcl and .json files are read in the order of their names. May be repeated. "
                + "By default, the command reads no files.",
            AddPath
        );
    }

    /// <summary>Sets the flags from the files, and warns about ignored keys. Returns an error, or null.</summary>
    public string? Apply(Func<string, bool> isAgentKey, Action<string> warn)
    {
        var files = new List<ConfigFile>();
        foreach (var path in _paths)
        {
            if (ConfigFile.Read(path, files) is { } error)
            {
                return error;
            }
        }

        if (files.Select(it => Validate(isAgentKey, it)).OfType<string>().FirstOrDefault() is { } invalid)
        {
            return invalid;
        }

        var settings = (
            from file in files
            from block in file.Root.Entries
            where block.Key.Equals(Block, StringComparison.OrdinalIgnoreCase)
            from leaf in GetLeaves("", block.Value)
            select (file.Path, leaf.Key, leaf.Value)
        ).ToList();
        if (_paths.Count > 0 && settings.Count == 0)
        {
            warn($"No file in {string.Join(", ", _paths)} has a snapshot_agent block with settings");
        }

        var onCommandLine = _flags.Flags.Where(static it => it.IsSet).Select(static it => it.Name).ToHashSet();
        if (onCommandLine.Contains("token"))
        {
            // Otherwise, the token_file of a file would win over -token.
            onCommandLine.Add("token-file");
        }

        foreach (var (path, key, value) in settings)
        {
            if (KeysWithoutEffect.Contains(key, StringComparer.OrdinalIgnoreCase))
            {
                warn($"{path}: snapshot_agent.{key} has no effect in Praetor");
            }
            else if (Set(key, value, onCommandLine) is { } fault)
            {
                return $"{path}: snapshot_agent.{key}: {fault}";
            }
        }

        return null;
    }

    private static string? Validate(Func<string, bool> isAgentKey, ConfigFile file)
    {
        var own = file.Root.Entries.Where(static it => it.Key.Equals(Block, StringComparison.OrdinalIgnoreCase));
        return file.ValidateKeys(isAgentKey, Block)
            ?? (
                RepeatedKeys.OfSingleValues.Validate(new(default, [.. own])) is { } fault
                    ? $"failed to parse {file.Path}: {fault}"
                    : null
            );
    }

    private string? AddPath(string path)
    {
        _paths.Add(path);
        return null;
    }

    /// <summary>The values with their paths. It skips empty values, because generated files list every key.</summary>
    private static IEnumerable<(string Key, ValueNode Value)> GetLeaves(string path, ValueNode node) =>
        node switch
        {
            ObjectNode block => block.Entries.SelectMany(it =>
                GetLeaves(path.Length == 0 ? it.Key : $"{path}.{it.Key}", it.Value)
            ),
            ListNode { Items: [ObjectNode only] } => GetLeaves(path, only),
            ListNode { IsBlocks: true } blocks when path.Length == 0 => blocks.Items.SelectMany(it =>
                GetLeaves(path, it)
            ),
            NullNode or TextNode { Text: "" } or ListNode { Items: [] } => [],
            _ => [(path, node)],
        };

    private string? Set(string key, ValueNode value, HashSet<string> onCommandLine)
    {
        var text = value switch
        {
            TextNode it => it.Text,
            // Only the keys of the block `snapshot` are numbers. Elsewhere, 2024.10 is a name.
            NumberNode { Literal: { } written } when !key.StartsWith("snapshot.", StringComparison.OrdinalIgnoreCase) =>
                written,
            NumberNode it => it.Value.ToString(CultureInfo.InvariantCulture),
            TruthNode it => it.Value ? "true" : "false",
            _ => null,
        };
        if (text is null)
        {
            return "a list is unsupported here. Give one value, and one destination for the backups";
        }

        var isMeta = key.StartsWith(MetaPrefix, StringComparison.OrdinalIgnoreCase);
        if ((isMeta ? "login-meta" : FindFlag(key)) is not { } flag)
        {
            return "this key is unknown or unsupported in Praetor. Remove it";
        }

        var argument = isMeta ? $"-{flag}={key[MetaPrefix.Length..]}={text}" : $"-{flag}={text}";
        return onCommandLine.Contains(flag) || _flags.Parse([argument]) == FlagOutcome.Parsed ? null : _flags.Error;
    }

    /// <summary>Newer files list their destinations under <c>backup_destinations</c>, with the same keys.</summary>
    private static string? FindFlag(string key) =>
        FlagsByKey.GetValueOrDefault(
            key.Replace("backup_destinations.local.", "local_storage.", StringComparison.OrdinalIgnoreCase)
                .Replace("backup_destinations.aws_s3.", "aws_storage.", StringComparison.OrdinalIgnoreCase)
        );
}
