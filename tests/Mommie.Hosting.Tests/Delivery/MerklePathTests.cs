using System.Security.Cryptography;
using Mommie.Runtime.Modules.Tokens.Batches;
using Xunit;

namespace Mommie.Hosting.Tests.Delivery;

/// <summary>The Merkle trees of batches, against the recursive definition in RFC 6962, section 2.1.</summary>
public sealed class MerklePathTests
{
    [Fact]
    public void Every_path_leads_to_the_defined_root_and_a_changed_one_does_not_whatever_was_hashed_before()
    {
        var (random, hasher) = (new Random(1), new PathHasher());
        for (var count = 2; count <= 40; count++)
        {
            var texts = Enumerable
                .Range(0, count)
                .Select(i => BitConverter.GetBytes(random.Next() + (long)i))
                .ToArray();
            var levels = HashTree.Build([.. texts.SelectMany(text => hasher.Leaf(text).ToArray())]);
            var root = RootOf(texts);
            Assert.Equal(root, levels[^1]);
            foreach (var i in Enumerable.Range(0, count).Concat(Enumerable.Range(0, count).OrderBy(_ => random.Next())))
            {
                var path = HashTree.TokenOf(levels, i, []);
                Assert.Equal(path.Length, HashTree.LengthOf(path));
                Assert.Equal(root, hasher.Root(texts[i], path));
                Assert.NotEqual(root, hasher.Root(texts[(i + 1) % count], path).ToArray());
                Assert.Equal(root, hasher.Root(texts[i], path));

                path[random.Next(HashTree.HeadSize, path.Length)] ^= 1;
                Assert.NotEqual(root, hasher.Root(texts[i], path).ToArray());
            }
        }
    }

    private static byte[] RootOf(byte[][] texts)
    {
        if (texts is [var only])
        {
            return SHA256.HashData([0, .. only]);
        }

        var half = 1 << int.Log2(texts.Length - 1);
        return SHA256.HashData([1, .. RootOf(texts[..half]), .. RootOf(texts[half..])]);
    }
}
