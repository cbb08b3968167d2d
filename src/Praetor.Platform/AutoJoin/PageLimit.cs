namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Counts the pages of an answer. A provider whose pages always name a next one would be asked forever.
/// </summary>
internal struct PageLimit
{
    // Providers put 500 machines or more on a page.
    private const int PagesMax = 100;

    private int _pages;

    /// <exception cref="AutoJoinException">There are too many pages.</exception>
    public void Next()
    {
        if (++_pages > PagesMax)
        {
            throw new AutoJoinException($"discover: the response has more than {PagesMax} pages");
        }
    }
}
