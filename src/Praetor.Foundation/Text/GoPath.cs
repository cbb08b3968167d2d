namespace Praetor.Foundation.Text;

/// <summary>Paths with slashes, as Go's package <c>path</c> treats them.</summary>
public static class GoPath
{
    /// <summary>Removes empty segments and resolves <c>.</c> and <c>..</c>. An empty result is <c>.</c>.</summary>
    public static string Clean(string path)
    {
        var isRooted = path.StartsWith('/');
        List<string> names = [];
        foreach (var name in path.Split('/').Where(static it => it is not ("" or ".")))
        {
            if (name == ".." && names is [.., not ".."])
            {
                names.RemoveAt(names.Count - 1);
            }
            else if (name != ".." || !isRooted)
            {
                names.Add(name);
            }
        }

        return isRooted || names.Count > 0 ? (isRooted ? "/" : "") + string.Join('/', names) : ".";
    }
}
