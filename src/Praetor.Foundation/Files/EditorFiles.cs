namespace Praetor.Foundation.Files;

/// <summary>
/// Recognizes the backups and lock files that editors and package managers leave in a configuration directory. A backup
/// sorts after its original, so its old settings would override the new ones.
/// </summary>
public static class EditorFiles
{
    private static readonly string[] Endings =
    [
        .. "~ .bak .backup .old .orig .rej .save .swp .swo .tmp ___jb_old___ ___jb_tmp___".Split(' '),
        .. ".dpkg-old .dpkg-new .dpkg-dist .dpkg-bak .dpkg-tmp .ucf-old .ucf-new .ucf-dist".Split(' '),
        .. ".rpmsave .rpmnew .rpmorig .pacsave .pacnew .apk-new".Split(' '),
    ];

    /// <summary>A hidden file counts too, unless it has the extension of a configuration file.</summary>
    public static bool Contains(string path) =>
        Path.GetFileName(path) switch
        {
            // These are the lock files and the automatic backups of Emacs, and the metadata files of macOS.
            ['.', '#' or '_', ..] or ['#', .., '#'] => true,
            ['.', ..] name => Path.GetExtension(name) is not (".hcl" or ".json"),
            var name => Endings.Any(it => name.EndsWith(it, StringComparison.OrdinalIgnoreCase)),
        };
}
